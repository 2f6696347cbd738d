package io.orderingengine.jdbi.imports;

import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the payments made outside the engine, by reference, and their refunds. The engine can then
 * find an order by its payment, and does not count a payment twice if the provider reports it
 * again.
 */
final class OutsidePayments {
  /** The maximum length kept of a shared reference, which leaves room to append an order id. */
  private static final int MAX_SHARED = 230;

  /** The references that several orders have, each with the first order that had it, or 0. */
  private final Map<String, Long> shared = new HashMap<>();

  /** Marks a reference as shared by several orders. The first order that is copied keeps it. */
  void share(String reference) {
    shared.put(reference, 0L);
  }

  /**
   * Adds the payments of an order to its rows.
   *
   * @param reference the reference of the first payment
   * @param came the total received
   * @param back the part of that total that was refunded
   * @return whether the first payment covers the whole total
   */
  boolean add(
      OldOrder order,
      String reference,
      long came,
      long back,
      Instant at,
      NewIds ids,
      Changes.Builder rows) {
    long id = order.row().id();
    RepaymentReason reason = order.isLive() ? RepaymentReason.REFUND : RepaymentReason.CANCELLATION;
    List<Part> parts = parts(order, reference, came - back, back);
    for (Part part : parts) {
      String name = own(order, part.reference);
      rows.insert(
          Table.OUTSIDE_PAYMENTS,
          new OutsidePaymentRow(ids.next(), id, name, part.kept + part.back, false, at, at));
      if (part.back > 0) {
        long refund = ids.next();
        rows.insert(
            Table.REPAYMENTS,
            new RepaymentRow(
                refund,
                id,
                reason.name(),
                Long.toString(refund),
                name,
                part.back,
                at,
                at,
                at,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null));
      }
    }
    return parts.size() == 1 && parts.get(0).reference.equals(reference);
  }

  /** The money of one payment, split into the part that was kept and the part that was refunded. */
  private record Part(String reference, long kept, long back) {}

  /**
   * Splits an order's money by payment. The first payment gets whatever the others do not account
   * for.
   */
  private static List<Part> parts(OldOrder order, String first, long kept, long back) {
    Map<String, Long> amounts = new LinkedHashMap<>();
    for (OldRow payment : order.money().outside()) {
      amounts.merge(payment.name("reference"), payment.amount("amount"), Long::sum);
    }
    amounts.keySet().removeAll(Set.of("", first));
    List<Part> parts = new ArrayList<>();
    long restKept = kept;
    long restBack = back;
    for (var other : amounts.entrySet()) {
      long amount = other.getValue();
      long returned = order.payments().returned().getOrDefault(other.getKey(), 0L);
      long itsKept = Math.min(restKept, Math.max(0, amount - returned));
      long itsBack = Math.min(restBack, amount - itsKept);
      parts.add(new Part(other.getKey(), itsKept, itsBack));
      restKept -= itsKept;
      restBack -= itsBack;
    }
    parts.add(0, new Part(first, restKept, restBack));
    parts.removeIf(part -> part.kept + part.back == 0);
    return parts;
  }

  /** Returns the reference, with the order's id appended if another order already has it. */
  private String own(OldOrder order, String reference) {
    long id = order.row().id();
    Long owner = shared.computeIfPresent(reference, (key, first) -> first == 0 ? id : first);
    if (owner == null || owner == id) {
      return reference;
    }
    order.row().report(Problem.REFERENCE_SHARED);
    return reference.substring(0, Math.min(reference.length(), MAX_SHARED)) + " #" + id;
  }
}
