package io.orderingengine.internal.order.ledger;

/** The last error of a request whose unknown outcome an operator must look up. */
final class UnknownOutcome {
  private static final String PREFIX = "the outcome of the request with the key ";

  private UnknownOutcome() {}

  static boolean wasEscalated(ProviderRefund refund) {
    String error = refund.attempts().lastError();
    return error != null && error.startsWith(PREFIX + refund.key());
  }

  static String describe(ProviderRefund request, ProviderPayment payment) {
    String start = PREFIX + request.key() + " is unknown: look it up at the provider";
    ProviderRefund ambiguous = payment.ambiguousResult(request).orElse(null);
    if (ambiguous != null) {
      return start
          + ". If %s is an earlier refund, retry. If it is this one, record it again withRefundKey"
              .formatted(ambiguous.providerId());
    }
    String error = request.attempts().lastError();
    if (error != null && wasEscalated(request)) {
      return error;
    }
    return error == null ? start : start + ". Its last error: " + error;
  }
}
