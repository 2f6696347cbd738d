package io.orderingengine.internal.command.ledger;

import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The rows of an order's ledger, as they were read.
 *
 * @param paymentIds the payment id of each stored reference that differs from it
 */
public record StoredLedger(
    List<OutsidePaymentRow> payments, List<RepaymentRow> entries, Map<String, String> paymentIds) {
  public static final StoredLedger EMPTY = new StoredLedger(List.of(), List.of(), Map.of());

  /** The length to which a reference is cut before it gets a suffix. */
  private static final int SHORTENED = 230;

  public static StoredLedger read(OrderRows order, StoreQueries queries) {
    return read(order, queries.outsidePayments(order.order().id()), queries);
  }

  /** Completes a ledger whose payments were read after the order. */
  public static StoredLedger read(
      OrderRows order, List<OutsidePaymentRow> payments, StoreQueries queries) {
    if (payments.isEmpty() && order.payment().reference() == null) {
      return EMPTY;
    }
    return new StoredLedger(
        payments, queries.repayments(order.order().id()), paymentIds(order, payments, queries));
  }

  /** Returns the ledger of rows that were read together with those of other orders. */
  public static StoredLedger of(
      OrderRows order,
      List<OutsidePaymentRow> payments,
      List<RepaymentRow> entries,
      StoreQueries queries) {
    return new StoredLedger(payments, entries, paymentIds(order, payments, queries));
  }

  public String paymentId(String reference) {
    return paymentIds.getOrDefault(reference, reference);
  }

  /**
   * References are unique, so upgrades and imports append " #" and the order's id to a payment id
   * that several orders have used: the id that paid the order, a refused one, or another that an
   * import has dated at the time of payment. An id can also end that way by itself, as "Invoice
   * #17" does. Schema version 6 cut such an id too, and stored its entries under the shortened one.
   */
  private static Map<String, String> paymentIds(
      OrderRows order, List<OutsidePaymentRow> payments, StoreQueries queries) {
    String suffix = " #" + order.order().id();
    String paidWith = Objects.requireNonNullElse(order.payment().reference(), "");
    Map<String, String> ids = new HashMap<>();
    for (OutsidePaymentRow payment : payments) {
      String stored = payment.reference();
      if (!stored.endsWith(suffix)) {
        continue;
      }
      String start = stored.substring(0, stored.length() - suffix.length());
      boolean isCut = start.length() == SHORTENED;
      boolean isInUse = payments.stream().anyMatch(other -> other.reference().equals(start));
      boolean mayBeShared = !stored.equals(paidWith) && (payment.isRefused() || !isInUse);
      if (mayBeShared && (isCut ? paidWith.startsWith(start) : paidWith.equals(start))) {
        ids.put(stored, paidWith);
      } else if (mayBeShared
          && (payment.isRefused() || payment.createdAt().equals(order.payment().paidAt()))
          && (isCut || queries.find(Table.OUTSIDE_PAYMENTS.key(start)) != null)) {
        ids.put(stored, start);
      } else if (!isInUse) {
        ids.put(start, stored);
      }
    }
    return ids;
  }
}
