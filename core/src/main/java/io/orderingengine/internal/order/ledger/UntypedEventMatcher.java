package io.orderingengine.internal.order.ledger;

import io.orderingengine.internal.order.ledger.ProviderRefund.State;
import io.orderingengine.payment.PaymentEvent;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Matches a payment's reversals and reinstatements against untyped events: stored rows that do not
 * distinguish refunds from chargebacks, so the ledger treats an untyped event as a refund until a
 * typed event with the same id arrives.
 */
record UntypedEventMatcher(PaymentLedger ledger, ProviderPayment payment) {
  /**
   * Returns the entry for this reversal if it is already stored as an untyped event. If the amounts
   * match, also reclassifies that entry as a reversal.
   */
  Optional<LedgerEntry> findReversal(PaymentEvent event) {
    ProviderRefund untyped = untyped(event.id()).orElse(null);
    if (untyped == null) {
      return Optional.empty();
    }
    if (untyped.is(State.FAILED) && untyped.amount() < event.amount().amount()) {
      toReinstatement(untyped, event.id()); // a partial reinstatement was reported first
      return Optional.empty();
    }
    if (untyped.amount() == event.amount().amount()) {
      toReversal(untyped, event.id());
    }
    return Optional.of(untyped);
  }

  /**
   * Returns the ledger entry for this reinstatement if it is already stored as a failed reversal.
   * Such a row always undoes the whole reversal. If the reinstated amount differs from the reversed
   * amount, this method restores the reversal and returns empty.
   */
  Optional<LedgerEntry> findReinstatement(PaymentEvent event) {
    long amount = event.amount().amount();
    ProviderRefund untyped = untyped(event.id()).orElse(null);
    if (untyped != null && untyped.is(State.FAILED) && untyped.amount() == amount) {
      return Optional.of(untyped);
    }
    if (untyped != null) {
      toReversal(untyped, event.id());
    }
    Reversal undone =
        payment.reversal(event.id()).filter(reversal -> reversal.undoneAt() != null).orElse(null);
    if (undone != null && undone.amount() != amount) {
      ledger.remove(undone);
      ledger.add(
          new Reversal(
              undone.entryId(),
              payment.id(),
              event.id(),
              undone.amount(),
              undone.recordedAt(),
              null));
      return Optional.empty();
    }
    return Optional.ofNullable(undone);
  }

  private Optional<ProviderRefund> untyped(String eventId) {
    return payment.refund(eventId).filter(refund -> refund.match().isUntyped());
  }

  private void toReversal(ProviderRefund untyped, String eventId) {
    Instant recordedAt = Objects.requireNonNull(untyped.progress().closedAt());
    Instant undoneAt = untyped.progress().voidedAt();
    untyped.end(State.RECLASSIFIED, ledger.now());
    ledger.add(
        new Reversal(
            untyped.entryId(), payment.id(), eventId, untyped.amount(), recordedAt, undoneAt));
    new UnidentifiedRefundMatcher(ledger, payment).restore(untyped);
  }

  private void toReinstatement(ProviderRefund untyped, String eventId) {
    Instant recordedAt = Objects.requireNonNull(untyped.progress().voidedAt());
    untyped.end(State.RECLASSIFIED, ledger.now());
    ledger.add(
        new Reinstatement(untyped.entryId(), payment.id(), eventId, untyped.amount(), recordedAt));
  }
}
