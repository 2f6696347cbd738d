package io.orderingengine.internal.order.mapper;

import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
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

  public static StoredLedger of(LoadedOrder order) {
    if (!mayHaveEntries(order)) {
      return EMPTY;
    }
    List<OutsidePaymentRow> all = order.get(Table.OUTSIDE_PAYMENTS);
    List<OutsidePaymentRow> own = all.stream().filter(row -> row.orderId() == order.id()).toList();
    return new StoredLedger(own, order.get(Table.REPAYMENTS), paymentIds(order.rows(), own, all));
  }

  static boolean mayHaveEntries(LoadedOrder order) {
    return !order.get(Table.OUTSIDE_PAYMENTS).isEmpty()
        || order.rows().payment().reference() != null;
  }

  /**
   * Returns whether the balance might have covered a chargeback, a double refund, or a dashboard
   * refund, which schema version 6 showed as due.
   */
  static boolean mayHaveSettled(LoadedOrder order) {
    List<RepaymentRow> entries = order.get(Table.REPAYMENTS);
    return order.row().settledAmount() != null
        || entries.stream()
            .anyMatch(
                row ->
                    LedgerEntryEncoding.mayBeReversal(row)
                        || row.reason().equals(RepaymentReason.RETURNED_ELSEWHERE.name())
                        || (entries.size() > 1 && LedgerEntryEncoding.refund(row).isManual()));
  }

  /**
   * Returns the payment ids that the order may share with another; see {@link
   * #paymentIds(OrderRows, List, List)}.
   */
  static List<String> unsuffixedIds(LoadedOrder order) {
    String suffix = " #" + order.id();
    return order.get(Table.OUTSIDE_PAYMENTS).stream()
        .map(OutsidePaymentRow::reference)
        .filter(stored -> stored.endsWith(suffix))
        .map(stored -> stored.substring(0, stored.length() - suffix.length()))
        .toList();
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
      OrderRows order, List<OutsidePaymentRow> payments, List<OutsidePaymentRow> ofAnyOrder) {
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
          && (isCut || ofAnyOrder.stream().anyMatch(other -> other.reference().equals(start)))) {
        ids.put(stored, start);
      } else if (!isInUse) {
        ids.put(start, stored);
      }
    }
    return ids;
  }
}
