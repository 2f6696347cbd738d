package io.orderingengine.internal.order.mapper;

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
 * The stored rows of an order's ledger.
 *
 * @param paymentIds maps a stored payment reference to the original payment id, if the two differ
 */
public record StoredLedger(
    List<OutsidePaymentRow> payments, List<RepaymentRow> entries, Map<String, String> paymentIds) {
  public static final StoredLedger EMPTY = new StoredLedger(List.of(), List.of(), Map.of());

  /**
   * The length to which a payment reference is truncated before the order id is appended as a
   * suffix.
   */
  private static final int TRUNCATED_LENGTH = 230;

  public static StoredLedger read(OrderRows order, StoreQueries queries) {
    return read(order, queries.outsidePayments(order.order().id()), queries);
  }

  /**
   * Reads the remaining rows of an order's payment ledger. The caller must have read {@code order}
   * first, and then {@code payments}.
   */
  public static StoredLedger read(
      OrderRows order, List<OutsidePaymentRow> payments, StoreQueries queries) {
    if (payments.isEmpty() && order.payment().reference() == null) {
      return EMPTY;
    }
    return new StoredLedger(
        payments, queries.repayments(order.order().id()), paymentIds(order, payments, queries));
  }

  /** Creates a ledger from rows that were already read in a batch. */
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
   * Maps stored payment references to the original payment ids.
   *
   * <p>References must be unique. If several orders share a payment id, upgrades and imports
   * therefore append the suffix " #" plus the order id. This method removes the suffix from three
   * kinds of payment: the payment that paid the order, refused payments, and imported payments
   * whose timestamp equals the order's payment time.
   *
   * <p>An original payment id can itself end with such a suffix, as in "Invoice #17". Engines on
   * schema version 6 removed the suffix from such ids too, and stored the ledger entries under the
   * shortened id. This method maps the shortened id back to the original id.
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
      boolean isCut = start.length() == TRUNCATED_LENGTH;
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
