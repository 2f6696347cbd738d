package io.orderingengine.contract.support;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Writes the payment rows that exist in stored shops, but that no call of the engine writes. Where
 * the order's row changes too, the engine first records the nearest equivalent, and the ledger row
 * is then rewritten.
 */
public final class StoredPayments {
  private StoredPayments() {}

  /**
   * Stores a refused payment, which never counts towards its order, and a pending refund of its
   * whole amount. Returns the refund's id.
   */
  public static long refusedPayment(
      OrderingStore store, OrderId order, String paymentId, long amount, Instant at) {
    long id = store.reserveIds(2);
    String reason = RepaymentReason.UNUSABLE_PAYMENT.name();
    String key = UUID.randomUUID().toString();
    store.commit(
        Changes.builder()
            .insert(
                Table.OUTSIDE_PAYMENTS,
                new OutsidePaymentRow(
                    id, order.value(), paymentId, amount, /* isRefused= */ true, at, at))
            .insert(
                Table.REPAYMENTS,
                RepaymentRow.pending(id + 1, order.value(), reason, paymentId, amount, at, key))
            .build());
    return id + 1;
  }

  /**
   * Stores an event without its type, and returns the order. The type only selects the row:
   *
   * <ul>
   *   <li>{@code REVERSED}: money has left the shop, and is due from the customer
   *   <li>{@code REFUNDED}: money has left the shop, and matches a pending or unidentified refund
   *   <li>{@code REFUND_FAILED}: the money of this event id has returned to the shop
   * </ul>
   */
  public static Order untypedEvent(
      OrderingEngine engine, OrderingStore store, OrderId order, PaymentEvent event) {
    engine.payments().record(order, event).orElseThrow();
    RepaymentRow row =
        StoreInvariants.rows(store.queries(), Table.REPAYMENTS).stream()
            .filter(each -> each.reference().equals(event.paymentId()))
            .filter(each -> event.id().equals(each.movement()))
            .findAny()
            .orElseThrow();
    update(store, row, List.of("kind"), Map.of());
    return engine.orders().find(order).orElseThrow();
  }

  /**
   * Stores a pending refund as sent, without the provider's id. A refund that was granted without
   * refund tracking has the same row.
   */
  public static void sentWithoutId(OrderingEngine engine, OrderingStore store, long refundId) {
    engine.payments().recordManualRefund(refundId).orElseThrow();
    update(store, refund(store, refundId), List.of("kind", "movement", "attempts"), Map.of());
  }

  /** Stores the claim of an application's own job on a pending refund, which counts no attempt. */
  public static void claimed(OrderingStore store, long refundId, Instant until) {
    update(
        store,
        refund(store, refundId),
        List.of(),
        Map.of("claimed_until", until, "retry_at", until));
  }

  private static RepaymentRow refund(OrderingStore store, long id) {
    return Objects.requireNonNull(store.queries().find(Table.REPAYMENTS, id));
  }

  private static void update(
      OrderingStore store, RepaymentRow row, List<String> cleared, Map<String, Object> changed) {
    RepaymentRow next = ColumnValues.with(Table.REPAYMENTS, row, changed);
    for (String column : cleared) {
      next = ColumnValues.with(Table.REPAYMENTS, next, column, null);
    }
    store.commit(Changes.builder().update(Table.REPAYMENTS, row, next).build());
  }
}
