package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.BalanceCopier.PaymentSourceHint;
import io.orderingengine.jdbi.imports.OrderAnalysis.RefundCandidate;
import io.orderingengine.jdbi.imports.StatusVocabulary.Source;
import io.orderingengine.order.OrderStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines how a source order was paid and how much was refunded, which limits what the engine
 * may still refund. The amount paid from the balance comes from the balance entries. A payment row
 * is either a provider payment or a duplicate record of a balance payment.
 */
final class OrderPaymentBreakdown {
  private final SourceRow order;
  private final SourcePayments payments;
  private final boolean isPaid;
  private final boolean isCancelled;
  private long used;
  private final long returned;
  private final List<SourceRow> providerPayments = new ArrayList<>();

  /**
   * The payment rows that could be either real provider payments or duplicate records of a payment
   * from the customer's balance.
   */
  private final List<SourceRow> ambiguous = new ArrayList<>();

  /** The amount that was refunded because the order was overpaid. */
  private long settled;

  private long keptFromBalance;
  private long refunded;

  /**
   * Matches an order's payments to its balance entries.
   *
   * @param recordedStatus the order status that the source shop records, or null
   */
  OrderPaymentBreakdown(
      SourceRow order,
      SourcePayments payments,
      BalanceCopier balance,
      @Nullable OrderStatus recordedStatus,
      StatusVocabulary.StatusReader statuses) {
    this.order = order;
    this.payments = payments;
    isPaid = recordedStatus == OrderStatus.PAID;
    isCancelled = recordedStatus == OrderStatus.CANCELLED;
    if (balance.used(order.id()) == 0) {
      matchEntries(balance, recordedStatus, statuses);
    }
    if (balance.returned(order.id()) == 0 && isCancelled) {
      balance.matchRefund(order);
    }
    used = balance.used(order.id());
    returned = balance.returned(order.id());
    findProviderPayments(statuses);
  }

  /**
   * Finds the payments that do not merely record the payment from the balance. Once rows account
   * for that payment, a further row of the same amount is a provider payment.
   */
  private void findProviderPayments(StatusVocabulary.StatusReader statuses) {
    long recorded =
        payments.received().stream()
            .filter(payment -> statuses.meaning(payment, "method", Source.class) == Source.BALANCE)
            .mapToLong(payments::amount)
            .sum();
    for (SourceRow payment : payments.received()) {
      Source source = statuses.meaning(payment, "method", Source.class);
      boolean isSame = source == null && recorded < used && payments.amount(payment) == used;
      if (isSame && !payment.has("reference")) {
        recorded += used;
      } else if (source != Source.BALANCE) {
        providerPayments.add(payment);
        if (isSame) {
          ambiguous.add(payment);
        }
      }
    }
    if (recorded >= used) {
      ambiguous.clear();
    }
  }

  /** Matches the order's payments to balance entries that have no order id. */
  private void matchEntries(
      BalanceCopier balance,
      @Nullable OrderStatus recordedStatus,
      StatusVocabulary.StatusReader statuses) {
    for (SourceRow payment : payments.received()) {
      Instant paidAt = payment.time("paid_at");
      balance.matchPayment(order, payments.amount(payment), paidAt, hint(payment, statuses));
    }
    long points = order.amount("balance_amount");
    if (balance.used(order.id()) == 0 && points > 0) {
      balance.matchPayment(order, points, null, PaymentSourceHint.BALANCE);
    } else if (payments.first() == null && recordedStatus == OrderStatus.PAID) {
      balance.matchPayment(order, order.amount("payment_amount"), null, PaymentSourceHint.NONE);
    }
  }

  private PaymentSourceHint hint(SourceRow payment, StatusVocabulary.StatusReader statuses) {
    SourceRow row = payment.has("method") ? payment : order;
    Source source = statuses.meaning(row, "method", Source.class);
    if (source != null || (row.has("method") && statuses.hasCustomMappings(Source.class))) {
      return source == Source.BALANCE ? PaymentSourceHint.BALANCE : PaymentSourceHint.OUTSIDE;
    }
    return payment.has("reference") ? PaymentSourceHint.REFERENCE : PaymentSourceHint.NONE;
  }

  /**
   * Returns the sum of the payment rows that could be duplicate records of a payment from the
   * customer's balance. These rows count as duplicates if the balance paid for the whole order.
   */
  long ambiguous() {
    return ambiguous.stream().mapToLong(payments::amount).sum();
  }

  /**
   * Compares the payments with the order's cost. If the customer's balance paid the whole cost,
   * drops the {@code ambiguous} payments as duplicates. If the payments total less than the cost,
   * looks for a balance entry for the missing amount. Also records how much of any overpayment was
   * refunded.
   */
  void setCost(long cost, BalanceCopier balance) {
    if (cost == used) {
      dropAmbiguous();
    }
    if (isPaid && !providerPayments.isEmpty() && received() >= 0) {
      Instant paidAt = providerPayments.get(0).time("paid_at");
      balance.matchPayment(order, cost - used - received(), paidAt, PaymentSourceHint.NONE);
      used = balance.used(order.id());
    }
    long overpaid = Math.max(0, used + received() - cost);
    settled = Math.min(overpaid, refundedByProviders());
    long totalReceived = Math.max(isPaid ? cost : 0, used + Math.max(0, received()));
    long left = totalReceived - returned - refundedByProviders();
    Instant at = order.time("order_date", "created_at");
    balance.addRefundCandidate(
        new RefundCandidate(order.id(), order.oldId(), at, left, order.amount("refunded_amount")));
  }

  /**
   * Drops the payments that duplicate the payment from the balance. Asks about one that was
   * refunded although the balance was not, because a provider may have received it.
   */
  private void dropAmbiguous() {
    providerPayments.removeAll(ambiguous);
    if (isCancelled || returned > 0 || payments.refunded() - received() < used) {
      return;
    }
    ambiguous.stream()
        .max(Comparator.comparingLong(payments::returned))
        .ifPresent(
            payment -> {
              order.report(ImportProblem.METHOD_UNCLEAR, used, payment.textOrEmpty("reference"));
              providerPayments.add(payment);
            });
  }

  /** Drops the provider payments of an order whose money has not arrived after all. */
  void dropProviderPayments() {
    providerPayments.clear();
    settled = 0;
  }

  /** Returns what is left to pay of an unpaid order. */
  long due(long cost) {
    long held = providerPayments.isEmpty() ? 0 : Math.max(0, received() - payments.refunded());
    return cost - Math.max(0, used - returned) - held;
  }

  /** Returns whether any row records a refunded amount. */
  boolean hasRefunds() {
    return returned > 0 || payments.refunded() > 0 || order.amount("refunded_amount") > 0;
  }

  /**
   * Returns the amount refunded through providers. Excludes payment rows that only duplicate a
   * refund to the balance.
   */
  private long refundedByProviders() {
    return providerPayments.isEmpty() && returned > 0 ? 0 : payments.refunded() - settled;
  }

  /** Returns the amount paid from the balance. */
  long fromBalance() {
    return used;
  }

  /** Returns the overpayment that was not refunded. */
  long overpayment(long cost) {
    return Math.max(0, used + received() - settled - cost);
  }

  /** Returns the overpayment that has gone back through providers. */
  long refundedOverpayment() {
    return settled;
  }

  /** Returns the provider payments. */
  List<SourceRow> providerPayments() {
    return providerPayments;
  }

  /** Returns the amount received through providers, or -1 if a payment has no amount. */
  long received() {
    return providerPayments.stream().allMatch(payment -> payment.has("amount"))
        ? providerPayments.stream().mapToLong(payment -> payment.amount("amount")).sum()
        : -1;
  }

  /**
   * Returns the total paid from the customer's balance and through providers. Returns -1 if the
   * total is unknown or the order is definitely not paid.
   */
  long allReceived() {
    boolean mayBePaid = isPaid || order.hasSuppressedFindings();
    return mayBePaid && !payments.received().isEmpty() && received() >= 0 ? used + received() : -1;
  }

  /**
   * Completes the calculation for an unpaid order. Any partial payment from the customer's balance
   * stays with the order, unless it was refunded.
   */
  void settleUnpaid() {
    keptFromBalance = Math.max(0, used - returned);
  }

  /**
   * Completes the calculation for a cancelled order. Reports a blocking problem if the payment does
   * not appear to have been refunded.
   */
  void settleCancelled(long cost) {
    long in = providerPayments.isEmpty() ? 0 : received() < 0 ? cost - used : received();
    long left = used - returned + Math.max(0, in - payments.refunded());
    if (left > 0 && order.amount("refunded_amount") < left) {
      order.report(ImportProblem.PAYMENT_KEPT, left, order.money(left));
    }
  }

  /**
   * Determines the refunded amount of a paid order. Refunds are deducted from the provider payment
   * before the balance payment. Two equal refunds are treated as a possible duplicate.
   *
   * @param isReturned whether a status in the source shop indicates a refund
   * @param returnedValue the value of the units that the source shop records as returned
   */
  void settlePaid(long cost, boolean isReturned, long returnedValue) {
    long recordedRefund = order.amount("refunded_amount");
    long providerRefunds = refundedByProviders();
    boolean usesRecordedRefund = recordedRefund > 0 && payments.isImplied();
    long possibleDuplicate =
        usesRecordedRefund ? 0 : payments.repeated() + (providerRefunds == returned ? returned : 0);
    long known =
        usesRecordedRefund ? recordedRefund : providerRefunds + returned + payments.repeated();
    long certain = known - possibleDuplicate;
    boolean isUnclear =
        known + recordedRefund + returnedValue == 0 && (isReturned || payments.isUnclear());
    refunded = Math.min(cost, isUnclear ? cost : Math.max(known, recordedRefund));
    if (certain > cost
        || (recordedRefund == 0 ? refunded > certain : known > 0 && recordedRefund != known)) {
      order.report(
          ImportProblem.REFUND_UNCLEAR,
          Math.max(0, refunded - certain),
          order.money(certain) + " for sure, of " + order.money(cost));
    }
    if (refunded > 0 && returnedValue > refunded) {
      order.report(
          ImportProblem.RETURNED_FOR_LESS, returnedValue - refunded, order.money(refunded));
    }
    refunded = Math.max(refunded, returnedValue);
    long paidOutside = Math.max(0, cost - used);
    long others = Math.max(0, refunded - known - Math.max(0, paidOutside - refundedByProviders()));
    long kept = Math.min(cost, used) - returned - others;
    keptFromBalance = Math.max(0, Math.min(kept, cost - refunded));
  }

  /** Returns the part of the balance payment that has not been refunded. */
  long keptFromBalance() {
    return keptFromBalance;
  }

  /** Returns the refunded amount of a paid order. */
  long refunded() {
    return refunded;
  }
}
