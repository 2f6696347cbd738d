package io.orderingengine.internal.order.ledger;

import io.orderingengine.internal.order.ledger.ProviderRefund.State;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records payment events in a ledger. Events may arrive in any order and more than once. */
public record PaymentEventRecorder(PaymentLedger ledger) {
  /**
   * Records an event, or returns a rejection if the event was already recorded with a different
   * amount.
   */
  public @Nullable Rejection record(PaymentEvent event) {
    ProviderPayment payment = ledger.payment(event.paymentId());
    return switch (event.type()) {
      case RECEIVED -> payment.corrected() > 0 ? recordOnce(event) : received(event);
      case REFUNDED, REFUND_FAILED -> refunded(payment, event);
      case REVERSED -> reversed(payment, event);
      case REINSTATED -> reinstated(payment, event);
    };
  }

  /**
   * Records a receipt that is no running total. A known payment accepts only a repeat of its
   * recorded or its current amount, because any other amount would be ignored or count in part.
   */
  public @Nullable Rejection recordOnce(PaymentEvent receipt) {
    ProviderPayment known = ledger.payment(receipt.paymentId());
    if (known.received() == 0) {
      return received(receipt);
    }
    long amount = receipt.amount().amount();
    return amount == known.received() || amount == known.standing()
        ? null
        : new ConflictingPaymentEvent(receipt, Money.of(known.standing()));
  }

  private @Nullable Rejection received(PaymentEvent event) {
    if (event.amount().isPositive()) {
      ledger.receive(event.paymentId(), event.amount().amount());
    }
    return null;
  }

  private @Nullable Rejection refunded(ProviderPayment payment, PaymentEvent event) {
    ProviderRefund known =
        payment.refund(event.id()).or(() -> resultOfSameRequest(payment, event)).orElse(null);
    if (known != null && conflict(known, event) != null) {
      return conflict(known, event);
    }
    if (known != null) {
      known = mergeWithRequested(payment, event, known);
    }
    ProviderRefund request = request(payment, event, known);
    Instant requestedAt = request == null ? null : request.attempts().unresolvedSince();
    ProviderRefund refund = known == null ? markSent(payment, event, request) : known;
    refund.match().setUntyped(false);
    if (!refund.hasProviderId(event.id())) {
      refund.attempts().noteSecondId(event.id());
    }
    if (request != null) {
      resolve(request, refund);
      new UnidentifiedRefundMatcher(ledger, payment).exclude(refund, requestedAt);
    }
    if (event.type() == PaymentEvent.Type.REFUND_FAILED) {
      ledger.fail(refund);
    }
    return null;
  }

  /**
   * Merges {@code known}, which was reported without a key, into the refund that the event's key
   * shows to be the same. Returns the refund that remains.
   */
  private ProviderRefund mergeWithRequested(
      ProviderPayment payment, PaymentEvent event, ProviderRefund known) {
    ProviderRefund requested = resultOfSameRequest(payment, event).orElse(known);
    if (requested.equals(known)
        || known.isResultOfRequest()
        || requested.amount() != known.amount()) {
      return known;
    }
    if (known.is(State.FAILED)) {
      ledger.fail(requested);
    }
    known.endAsDuplicate(ledger.now());
    new UnidentifiedRefundMatcher(ledger, payment).restore(known);
    return requested;
  }

  /**
   * Returns the refund that is recorded for the event's idempotency key under another id. One key
   * makes one refund, unless an operator has paid or repeated the request with its outcome unknown.
   */
  private static Optional<ProviderRefund> resultOfSameRequest(
      ProviderPayment payment, PaymentEvent event) {
    return payment
        .refunds()
        .filter(refund -> refund.isReported() && refund.key().equals(event.refundKey()))
        .filter(refund -> !refund.isManual() && !UnknownOutcome.wasEscalated(refund))
        .findAny();
  }

  /**
   * Returns the refund that the engine requested with the event's idempotency key, or null. Also
   * returns null if that refund is pending and {@code known} is already the result of another
   * request.
   *
   * @param known the refund that is already recorded for this event, or null
   */
  private static @Nullable ProviderRefund request(
      ProviderPayment payment, PaymentEvent event, @Nullable ProviderRefund known) {
    return payment
        .refunds()
        .filter(request -> request.key().equals(event.refundKey()))
        .filter(request -> known == null || !known.isResultOfRequest() || !request.isPending())
        .findAny()
        .orElse(null);
  }

  /**
   * Marks the refund that the engine requested as sent, if it matches the event. Otherwise records
   * the event as a refund made outside the engine.
   */
  private ProviderRefund markSent(
      ProviderPayment payment, PaymentEvent event, @Nullable ProviderRefund request) {
    long amount = event.amount().amount();
    if (request == null || !request.canAssignProviderId() || request.amount() != amount) {
      return new UnidentifiedRefundMatcher(ledger, payment).addReported(event.id(), amount);
    }
    request.markSent(event.id(), ledger.now());
    return request;
  }

  /** Records that a refund which was reported without a key is the result of a request. */
  void confirm(ProviderRefund request, ProviderRefund result) {
    resolve(request, result);
    new UnidentifiedRefundMatcher(ledger, ledger.payment(result.paymentId())).restore(result);
  }

  /**
   * Completes a refund request once the refund that it produced, {@code result}, has been
   * identified. That refund may have been recorded earlier, from an event that had no idempotency
   * key.
   */
  private void resolve(ProviderRefund request, ProviderRefund result) {
    result.attempts().inheritAttempts(request.attempts());
    result.attempts().markAttempted();
    result.attempts().resolve();
    request.attempts().resolve();
    request.attempts().endLease();
    if (request.isPending()) {
      ledger.withdraw(request);
      ledger.continueFrom(result.is(State.FAILED) ? result : request);
    }
  }

  private @Nullable Rejection reversed(ProviderPayment payment, PaymentEvent event) {
    LedgerEntry known =
        payment
            .reversal(event.id())
            .map(LedgerEntry.class::cast)
            .or(() -> new UntypedEventMatcher(ledger, payment).findReversal(event))
            .orElse(null);
    if (known != null) {
      return conflict(known, event);
    }
    long amount = event.amount().amount();
    ledger.add(new Reversal(ledger.newId(), payment.id(), event.id(), amount, ledger.now(), null));
    return null;
  }

  private @Nullable Rejection reinstated(ProviderPayment payment, PaymentEvent event) {
    LedgerEntry known =
        payment
            .reinstatement(event.id())
            .map(LedgerEntry.class::cast)
            .or(() -> new UntypedEventMatcher(ledger, payment).findReinstatement(event))
            .orElse(null);
    if (known != null) {
      return conflict(known, event);
    }
    long amount = event.amount().amount();
    ledger.add(new Reinstatement(ledger.newId(), payment.id(), event.id(), amount, ledger.now()));
    return null;
  }

  private static @Nullable Rejection conflict(LedgerEntry known, PaymentEvent event) {
    return known.amount() == event.amount().amount()
        ? null
        : new ConflictingPaymentEvent(event, Money.of(known.amount()));
  }
}
