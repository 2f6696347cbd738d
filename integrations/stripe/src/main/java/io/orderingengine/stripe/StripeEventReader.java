package io.orderingengine.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.PermissionException;
import com.stripe.exception.StripeException;
import com.stripe.model.BalanceTransaction;
import com.stripe.model.Dispute;
import com.stripe.model.HasId;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.model.StripeCollection;
import com.stripe.param.DisputeListParams;
import com.stripe.param.RefundListParams;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.support.ThrottledLogger;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a payment's current state from Stripe's API, and converts it to ledger events. Thread-safe.
 */
record StripeEventReader(StripeClient client, StripeCurrency currency) {
  static final String REFUND_KEY = "ordering_engine_refund";
  private static final long PAGE = 100;
  private static final int MAX_ITEMS = 10_000;
  private static final ThrottledLogger NO_DISPUTES =
      new ThrottledLogger(System.getLogger("io.orderingengine.stripe"));

  /**
   * The ledger events of a payment.
   *
   * @param disputeFailure the error that prevented reading the disputes, or null if the events are
   *     complete
   */
  record Result(List<PaymentEvent> events, @Nullable Exception disputeFailure) {
    /**
     * Rethrows the error that prevented reading the disputes, if there was one. A permission error
     * is not rethrown, because a retry would not help.
     */
    void throwIfRetryable() throws StripeException {
      if (disputeFailure instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      if (disputeFailure instanceof StripeException e && !(e instanceof PermissionException)) {
        throw e;
      }
    }
  }

  /** Returns only the receipt, which needs no request. */
  Result receipt(PaymentIntent intent) {
    if (!currency.code().equals(intent.getCurrency())) {
      throw new IllegalStateException(
          "payment " + intent.getId() + " is in " + intent.getCurrency());
    }
    Money received = currency.fromStripe(intent.getAmountReceived());
    return new Result(
        received.isPositive()
            ? List.of(PaymentEvent.received(intent.getId(), received))
            : List.of(),
        null);
  }

  Result read(PaymentIntent intent) throws StripeException {
    List<PaymentEvent> events = new ArrayList<>(receipt(intent).events());
    if (events.isEmpty()) {
      // No money has moved, although Stripe may list a released authorization as a refund.
      return new Result(events, null);
    }
    var refunds = RefundListParams.builder().setPaymentIntent(intent.getId()).setLimit(PAGE);
    if (intent.getAmountReceived() < intent.getAmount()) {
      refunds.addExpand("data.balance_transaction");
    }
    for (Refund refund : all(client.v1().refunds().list(refunds.build()))) {
      if (!isUncapturedRemainder(refund)) {
        events.add(event(intent.getId(), refund));
      }
    }
    var disputes = DisputeListParams.builder().setPaymentIntent(intent.getId()).setLimit(PAGE);
    try {
      for (Dispute dispute : all(client.v1().disputes().list(disputes.build()))) {
        events.addAll(events(intent.getId(), dispute));
      }
      return new Result(events, null);
    } catch (StripeException | RuntimeException e) {
      NO_DISPUTES.warnOrDebug("cannot list the disputes of payment " + intent.getId() + ": " + e);
      return new Result(events, e);
    }
  }

  static boolean hasFailed(Refund refund) {
    return "failed".equals(refund.getStatus()) || "canceled".equals(refund.getStatus());
  }

  /**
   * Returns whether the refund is really the uncaptured remainder of a partially captured payment.
   * Older API versions list that remainder as a refund.
   */
  private static boolean isUncapturedRemainder(Refund refund) {
    BalanceTransaction transaction = refund.getBalanceTransactionObject();
    return transaction != null
        && "partial_capture_reversal".equals(transaction.getReportingCategory());
  }

  private PaymentEvent event(String payment, Refund refund) {
    Money amount = currency.fromStripe(refund.getAmount());
    PaymentEvent event =
        hasFailed(refund)
            ? PaymentEvent.refundFailed(payment, refund.getId(), amount)
            : PaymentEvent.refunded(payment, refund.getId(), amount);
    return refund.getMetadata() == null
        ? event
        : event.withRefundKey(refund.getMetadata().get(REFUND_KEY));
  }

  /**
   * Converts a dispute's balance transactions to events: a reversal for the money that Stripe
   * withdrew, and a reinstatement for each amount that Stripe returned.
   *
   * <p>The transactions are in the account's settlement currency. If the shop uses another
   * currency, returning half of the withdrawn money reinstates half of the disputed amount, and so
   * on. A won dispute reinstates the full amount, even if the exchange rate has changed.
   */
  private List<PaymentEvent> events(String payment, Dispute dispute) {
    List<BalanceTransaction> transactions = dispute.getBalanceTransactions();
    long withdrawn =
        -transactions.stream().mapToLong(transaction -> Math.min(0, transaction.getAmount())).sum();
    if (withdrawn == 0) {
      return List.of();
    }
    boolean isConverted = !currency.code().equals(transactions.get(0).getCurrency());
    long reversed = isConverted ? dispute.getAmount() : withdrawn;
    List<PaymentEvent> events = new ArrayList<>();
    events.add(PaymentEvent.reversed(payment, dispute.getId(), currency.fromStripe(reversed)));
    long open = reversed;
    for (BalanceTransaction transaction : transactions) {
      long share =
          Math.min(reversed, Math.round((double) transaction.getAmount() * reversed / withdrawn));
      if (share > 0) {
        events.add(
            PaymentEvent.reinstated(payment, transaction.getId(), currency.fromStripe(share)));
        open -= share;
      }
    }
    if (isConverted && "won".equals(dispute.getStatus()) && open > 0 && open < reversed) {
      events.add(PaymentEvent.reinstated(payment, dispute.getId(), currency.fromStripe(open)));
    }
    return events;
  }

  /**
   * Returns a list's items oldest first, unlike Stripe. The old refunds then replace an imported
   * sum before a new refund can be taken for one of its parts.
   */
  private static <T extends HasId> List<T> all(StripeCollection<T> firstPage) {
    List<T> items = new ArrayList<>();
    for (T item : firstPage.autoPagingIterable()) {
      if (items.size() == MAX_ITEMS) {
        throw new IllegalStateException(
            "Stripe returned more than " + MAX_ITEMS + " items for a payment");
      }
      items.add(item);
    }
    Collections.reverse(items);
    return items;
  }
}
