package io.orderingengine.explorer;

import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/** The payment provider, which holds the money of the order's only payment. */
public final class Provider implements RefundHandler, PaymentCloser {
  /** What the network loses of a refund call. */
  enum Loss {
    NONE,
    REQUEST,
    RESPONSE
  }

  static final String CARD = "card";

  private static final RuntimeException REFUSAL = new RefundRefusedException("out of service");
  private static final RuntimeException TIMEOUT = new IllegalStateException("timed out");
  private static final Logger LOG = Logger.getLogger("io.orderingengine.payments");

  static {
    LOG.setFilter(
        entry -> !REFUSAL.equals(entry.getThrown()) && !TIMEOUT.equals(entry.getThrown()));
  }

  /** The webhooks that the shop has not received yet, oldest first. */
  final Deque<PaymentEvent> unrecorded = new ArrayDeque<>();

  private final List<PaymentEvent> events = new ArrayList<>();

  long received;
  long refunded;
  long refundedInDashboard;
  long disputed;

  /** The engine's last refund, or null. */
  public PaymentEvent lastRefund;

  /** The last refund whose response was lost, or null. */
  private PaymentEvent unanswered;

  boolean wasOpened;

  /** The amount that the open payment can still bring. */
  long open;

  /** Whether the open payment is a bank debit, which cannot be cancelled. */
  boolean isProcessing;

  boolean isDown;
  int failedChecks;

  /** During a loss, the provider lists no events, so the first timeout needs an operator. */
  Loss loss = Loss.NONE;

  /** Whether a refund has timed out since an operator last confirmed the provider's refunds. */
  boolean hasTimedOut;

  /** Returns the balance of the provider's statement. */
  long holds() {
    return received - refunded - disputed;
  }

  /** Returns whether the provider has made a refund whose response and webhook have not arrived. */
  boolean hasUnrecordedAttempt() {
    return unrecorded.stream().anyMatch(event -> event.equals(unanswered));
  }

  void receive(long amount) {
    received += amount;
    open = Math.max(0, open - amount);
    isProcessing &= open > 0;
    report(PaymentEvent.received(CARD, Money.of(received)));
  }

  void refundInDashboard(long amount) {
    refunded += amount;
    refundedInDashboard += amount;
    report(PaymentEvent.refunded(CARD, newId(), Money.of(amount)));
  }

  void dispute(long amount) {
    disputed += amount;
    report(PaymentEvent.reversed(CARD, newId(), Money.of(amount)));
  }

  void reinstate() {
    report(PaymentEvent.reinstated(CARD, newId(), Money.of(disputed)));
    disputed = 0;
  }

  void failLastRefund() {
    refunded -= lastRefund.amount().amount();
    report(PaymentEvent.refundFailed(CARD, lastRefund.id(), lastRefund.amount()));
    lastRefund = null;
  }

  void reportLastRefundWithOtherId() {
    String key = lastRefund.refundKey();
    lastRefund = PaymentEvent.refunded(CARD, "other " + lastRefund.id(), lastRefund.amount());
    report(lastRefund.withRefundKey(key));
  }

  private void report(PaymentEvent event) {
    events.add(event);
    unrecorded.add(event);
  }

  private String newId() {
    return "event-" + events.size();
  }

  @Override
  public String refund(RefundRequest request) {
    if (isDown) {
      throw REFUSAL;
    }
    hasTimedOut |= loss != Loss.NONE;
    boolean isRefusalLost = loss == Loss.RESPONSE && request.amount().amount() > holds();
    if (loss == Loss.REQUEST || isRefusalLost) {
      throw TIMEOUT;
    }
    refunded += request.amount().amount();
    lastRefund =
        PaymentEvent.refunded(CARD, newId(), request.amount()).withRefundKey(request.key());
    events.add(lastRefund);
    if (loss == Loss.RESPONSE) {
      unanswered = lastRefund;
      unrecorded.add(lastRefund);
      throw TIMEOUT;
    }
    return lastRefund.id();
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) {
    return loss == Loss.NONE ? Optional.of(List.copyOf(events)) : Optional.empty();
  }

  @Override
  public CloseResult close(CloseRequest request) {
    if (isDown) {
      failedChecks++;
      throw REFUSAL;
    }
    if (isProcessing) {
      return CloseResult.inProgress(Duration.ofHours(6));
    }
    open = 0;
    return received > 0 ? CloseResult.paid(events) : CloseResult.cancelled();
  }

  public List<Object> state() {
    return Arrays.asList(
        unrecorded.stream().map(event -> event.type() + " " + event.amount()).toList(),
        received,
        refunded,
        refundedInDashboard,
        disputed,
        lastRefund == null ? null : List.of(lastRefund.amount(), lastRefund.refundKey() == null),
        wasOpened,
        open,
        isProcessing,
        failedChecks,
        hasTimedOut);
  }
}
