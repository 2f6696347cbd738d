package io.orderingengine.contract.model.drivers;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.math.BigInteger;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the rows of each {@link Call.OnRows} into the engine's store. */
public record StoredRowsDriver(
    OrderingEngine engine, OrderingStore store, Clock clock, EntityNumbers numbers) {

  String execute(Call.OnRows call) {
    if (!numbers.isKnown(Kind.ORDER, call.order())) {
      return ResultFormat.NOTHING;
    }
    OrderId order = OrderId.of(numbers.id(Kind.ORDER, call.order()));
    if (call instanceof Call.StoreRefusedPayment c) {
      return storeRefused(order, c);
    }
    return call instanceof Call.StoreUntypedEvent c
        ? storeUntyped(order, c)
        : markRefundsSent(order, call.order());
  }

  private String storeRefused(OrderId order, Call.StoreRefusedPayment c) {
    if (store.queries().find(Table.OUTSIDE_PAYMENTS.key(c.reference())) != null) {
      return ResultFormat.NOTHING;
    }
    StoredPayments.refusedPayment(store, order, c.reference(), c.amount(), clock.instant());
    return ResultFormat.line("refused", c.order());
  }

  private String storeUntyped(OrderId order, Call.StoreUntypedEvent c) {
    String payment = store.queries().order(order.value()).payment().reference();
    if (payment == null || ledger(order).stream().anyMatch(row -> row.movement() != null)) {
      return ResultFormat.NOTHING;
    }
    StoredPayments.untypedEvent(
        engine, store, order, PaymentEvent.reversed(payment, c.id(), Money.of(c.amount())));
    return ResultFormat.line("untyped", c.order());
  }

  /**
   * Replaces each payment's pending refunds with one sum, as an import stores it, once per order.
   * Leaves the order's version alone, because the model does not know the number of rows.
   */
  private String markRefundsSent(OrderId order, long number) {
    List<RepaymentRow> all = ledger(order);
    List<RepaymentRow> pending = all.stream().filter(row -> row.doneAt() == null).toList();
    if (pending.isEmpty()
        || acceptedPayments(order) > 1
        || all.stream().anyMatch(row -> row.idempotencyKey() == null && row.kind() == null)
        || all.stream().anyMatch(row -> row.matchedAmount() != null)) {
      return ResultFormat.NOTHING;
    }
    Instant last = Collections.max(all.stream().map(RepaymentRow::modifiedAt).toList());
    Instant time = Collections.max(List.of(last.plus(1, ChronoUnit.MICROS), clock.instant()));
    Changes.Builder changes = Changes.builder();
    Map<String, Long> sums = new TreeMap<>();
    for (RepaymentRow row : pending) {
      Map<String, Object> withdrawn =
          Map.of("done_at", time, "failed_at", time, "modified_at", time);
      changes.update(Table.REPAYMENTS, row, ColumnValues.with(Table.REPAYMENTS, row, withdrawn));
      sums.merge(row.reference(), row.amount(), Math::addExact);
    }
    String reason = RepaymentReason.REFUND.name();
    sums.forEach(
        (payment, sum) ->
            changes.insert(
                Table.REPAYMENTS,
                RepaymentRow.imported(
                    store.reserveIds(1), order.value(), reason, payment, sum, time)));
    store.commit(changes.build());
    return ResultFormat.line(
        "unidentified",
        number,
        sums.values().stream().map(BigInteger::valueOf).reduce(BigInteger.ZERO, BigInteger::add));
  }

  private long acceptedPayments(OrderId order) {
    return StoreInvariants.rows(store.queries(), Table.OUTSIDE_PAYMENTS).stream()
        .filter(row -> row.orderId() == order.value() && !row.isRefused())
        .count();
  }

  private List<RepaymentRow> ledger(OrderId order) {
    return StoreInvariants.rows(store.queries(), Table.REPAYMENTS).stream()
        .filter(row -> row.orderId() == order.value())
        .toList();
  }
}
