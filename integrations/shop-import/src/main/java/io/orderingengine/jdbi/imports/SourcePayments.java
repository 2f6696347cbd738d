package io.orderingengine.jdbi.imports;

import io.orderingengine.order.PaymentStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The payment rows of one source order. An order can have several rows: failed payment attempts,
 * partial payments from the balance, or refunds stored as payments.
 *
 * @param order the order's row
 * @param received the successful payments, without duplicates
 * @param refunded the amount that is known to be refunded
 * @param repeated an ambiguous amount, which is either an additional refund or a duplicate record
 *     of a known refund
 * @param returned the refunded amount for each payment reference. Under the empty reference, it has
 *     only the refunds that the payments without a reference record themselves
 * @param isImplied whether {@code refunded} is inferred from a payment's status, because no refund
 *     amount is recorded
 * @param isUnclear whether the refunded amount of some payment is unknown
 * @param isAwaited whether a payment is recorded as pending or failed
 * @param first the first successful payment, or the last row if no payment succeeded; null if there
 *     are no rows
 */
record SourcePayments(
    SourceRow order,
    List<SourceRow> received,
    long refunded,
    long repeated,
    Map<String, Long> returned,
    boolean isImplied,
    boolean isUnclear,
    boolean isAwaited,
    @Nullable SourceRow first) {
  static SourcePayments of(
      SourceRow order, List<SourceRow> rows, StatusVocabulary.StatusReader statuses) {
    List<SourceRow> received = new ArrayList<>();
    Map<String, Long> returned = new HashMap<>();
    long refunds = 0;
    long parts = 0;
    long implied = 0;
    boolean isUnclear = false;
    boolean isAwaited = false;
    for (SourceRow row : rows) {
      PaymentStatus status = status(row, statuses);
      long amount = amount(row, order);
      if (status == PaymentStatus.PENDING) {
        isAwaited |= row.has("status") || row.hasColumn("paid_at");
        continue;
      }
      String reference = row.textOrEmpty("reference");
      List<SourceRow> same =
          received.stream()
              .filter(
                  other -> !reference.isEmpty() && reference.equals(other.textOrEmpty("reference")))
              .toList();
      if (amount < 0 || (status == PaymentStatus.REFUNDED && !same.isEmpty())) {
        refunds += Math.abs(amount);
        if (!reference.isEmpty()) {
          returned.merge(reference, Math.abs(amount), Long::sum);
        }
        continue;
      }
      long part = row.amount("refunded_amount");
      isUnclear |= status == PaymentStatus.REFUNDED && !received.isEmpty();
      isUnclear |= status == PaymentStatus.PARTLY_REFUNDED && part == 0;
      if (same.stream().anyMatch(other -> row.amount("amount") == other.amount("amount"))) {
        row.report(ImportProblem.PAYMENT_REPEATED);
        part = Math.max(0, part - returned.getOrDefault(reference, 0L));
      } else {
        received.add(row);
      }
      long whole = status == PaymentStatus.REFUNDED && part == 0 ? amount : 0;
      parts += part;
      implied += whole;
      returned.merge(reference, part + whole, Long::sum);
    }
    SourceRow first =
        received.isEmpty() ? rows.isEmpty() ? null : rows.get(rows.size() - 1) : received.get(0);
    long repeated = refunds == parts ? parts : 0;
    long refunded = parts + (refunds > 0 ? refunds : implied) - repeated;
    boolean isImplied = implied > 0 && refunded == implied;
    return new SourcePayments(
        order, received, refunded, repeated, returned, isImplied, isUnclear, isAwaited, first);
  }

  /**
   * Returns a payment's status. A payment without a status counts as paid if it has a payment time.
   * A cancelled payment whose {@code paid_at} column is empty counts as unpaid, not as refunded.
   */
  private static PaymentStatus status(SourceRow row, StatusVocabulary.StatusReader statuses) {
    PaymentStatus status = statuses.read(row, "status", PaymentStatus.class);
    boolean hasTime = row.time("paid_at") != null || row.amount("amount") < 0;
    if (status == null) {
      return hasTime ? PaymentStatus.PAID : PaymentStatus.PENDING;
    }
    return switch (status) {
      case PAID, PARTLY_REFUNDED -> status;
      case REFUNDED ->
          hasTime || !row.hasColumn("paid_at") || !statuses.isCancelled(row)
              ? status
              : PaymentStatus.PENDING;
      case PENDING, CANCELLED -> PaymentStatus.PENDING;
    };
  }

  /** Returns the refunds that name a payment's reference. */
  long returned(SourceRow payment) {
    return returned.getOrDefault(payment.textOrEmpty("reference"), 0L);
  }

  /** Returns a payment's amount, or the order's amount if the payment has none. */
  long amount(SourceRow payment) {
    return amount(payment, order);
  }

  private static long amount(SourceRow payment, SourceRow order) {
    return payment.has("amount") ? payment.amount("amount") : order.amount("payment_amount");
  }
}
