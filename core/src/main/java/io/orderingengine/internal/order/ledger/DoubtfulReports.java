package io.orderingengine.internal.order.ledger;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The reported refunds that may be old or new, so that the amount owed is a guess; see {@link
 * UnidentifiedRefundMatcher}. Only a listing of the payment's refunds, or an operator, can tell.
 */
record DoubtfulReports(PaymentLedger ledger) {
  private static final String ERROR =
      "a reported refund may be new, or one that is stored without its id: record all refunds of"
          + " its payment, and retry. It is ";

  /** Escalates the refund {@code next} if a payment that was not listed has such a report. */
  boolean escalate(ProviderRefund next, Set<String> listedPayments) {
    Optional<ProviderRefund> doubt =
        all().filter(report -> !listedPayments.contains(report.paymentId())).findFirst();
    doubt.ifPresent(
        report ->
            next.attempts().giveUp(ERROR + report.providerId() + " of " + report.paymentId()));
    return doubt.isPresent();
  }

  /** Ends the doubt at an operator's retry, if a refund's error has asked for the check. */
  void confirm() {
    List<RefundRetryState> asking =
        ledger
            .refunds()
            .map(ProviderRefund::attempts)
            .filter(
                attempts -> attempts.lastError() != null && attempts.lastError().startsWith(ERROR))
            .toList();
    if (!asking.isEmpty()) {
      all().toList().forEach(report -> report.attempts().noteChecked());
      asking.forEach(RefundRetryState::clearError);
    }
  }

  private Stream<ProviderRefund> all() {
    return ledger.payments().stream()
        .flatMap(payment -> new UnidentifiedRefundMatcher(ledger, payment).doubtful())
        .filter(report -> !report.attempts().wasChecked());
  }
}
