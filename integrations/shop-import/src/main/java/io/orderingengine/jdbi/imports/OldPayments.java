package io.orderingengine.jdbi.imports;

import io.orderingengine.order.PaymentStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The payments of an order. An existing shop can have several per order: some may have failed, a
 * part may have come from the balance, or refunds may be stored as payments.
 *
 * @param order the order
 * @param received the payments that brought in money, without duplicates
 * @param refunded the amount refunded, as far as it is known
 * @param repeated an amount that is either a further refund or the same refund recorded twice
 * @param returned the amount refunded for each payment reference
 * @param isImplied whether {@code refunded} is inferred from a status alone, with no refund amount
 * @param isUnclear whether it is unknown how much of which payment was refunded
 * @param first any payment, or null if there is none
 */
record OldPayments(
    OldRow order,
    List<OldRow> received,
    long refunded,
    long repeated,
    Map<String, Long> returned,
    boolean isImplied,
    boolean isUnclear,
    @Nullable OldRow first) {
  static OldPayments of(OldRow order, List<OldRow> rows, Vocabulary.Reader words) {
    List<OldRow> received = new ArrayList<>();
    Map<String, Long> returned = new HashMap<>();
    long refunds = 0;
    long parts = 0;
    long implied = 0;
    boolean isUnclear = false;
    for (OldRow row : rows) {
      PaymentStatus status = status(row, words);
      long amount = amount(row, order);
      if (status == PaymentStatus.PENDING) {
        continue;
      }
      String reference = row.name("reference");
      List<OldRow> same =
          received.stream()
              .filter(other -> !reference.isEmpty() && reference.equals(other.name("reference")))
              .toList();
      if (amount < 0 || (status == PaymentStatus.REFUNDED && !same.isEmpty())) {
        refunds += Math.abs(amount);
        returned.merge(reference, Math.abs(amount), Long::sum);
        continue;
      }
      long part = row.amount("refunded_amount");
      isUnclear |= status == PaymentStatus.REFUNDED && !received.isEmpty();
      isUnclear |= status == PaymentStatus.PARTLY_REFUNDED && part == 0;
      if (same.stream().anyMatch(other -> row.amount("amount") == other.amount("amount"))) {
        row.report(Problem.PAYMENT_REPEATED);
        part = Math.max(0, part - returned.getOrDefault(reference, 0L));
      } else {
        received.add(row);
      }
      long whole = status == PaymentStatus.REFUNDED && part == 0 ? amount : 0;
      parts += part;
      implied += whole;
      returned.merge(reference, part + whole, Long::sum);
    }
    OldRow first =
        received.isEmpty() ? rows.isEmpty() ? null : rows.get(rows.size() - 1) : received.get(0);
    long repeated = refunds == parts ? parts : 0;
    long refunded = parts + (refunds > 0 ? refunds : implied) - repeated;
    boolean isImplied = implied > 0 && refunded == implied;
    return new OldPayments(
        order, received, refunded, repeated, returned, isImplied, isUnclear, first);
  }

  /**
   * Returns a payment's status. Without a status, the payment time decides. A cancelled payment
   * with an empty payment time was never made.
   */
  private static PaymentStatus status(OldRow row, Vocabulary.Reader words) {
    PaymentStatus status = words.read(row, "status", PaymentStatus.class);
    boolean hasTime = row.time("paid_at") != null || row.amount("amount") < 0;
    if (status == null) {
      return hasTime ? PaymentStatus.PAID : PaymentStatus.PENDING;
    }
    return switch (status) {
      case PAID, PARTLY_REFUNDED -> status;
      case REFUNDED ->
          hasTime || !row.mayHave("paid_at") || !words.isCancelled(row)
              ? status
              : PaymentStatus.PENDING;
      case PENDING, CANCELLED -> PaymentStatus.PENDING;
    };
  }

  /** Returns a payment's amount, or the order's amount if the payment has none. */
  long amount(OldRow payment) {
    return amount(payment, order);
  }

  private static long amount(OldRow payment, OldRow order) {
    return payment.has("amount") ? payment.amount("amount") : order.amount("payment_amount");
  }
}
