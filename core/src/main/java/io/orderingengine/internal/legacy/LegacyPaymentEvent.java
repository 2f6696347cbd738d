package io.orderingengine.internal.legacy;

import io.orderingengine.internal.order.ledger.LedgerEntry;
import io.orderingengine.internal.order.ledger.PaymentEventRecorder;
import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.internal.order.ledger.ProviderPayment;
import io.orderingengine.internal.order.ledger.ProviderRefund;
import io.orderingengine.internal.order.ledger.ProviderRefund.State;
import io.orderingengine.internal.order.ledger.UnidentifiedRefundMatcher;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An event reported through the deprecated {@code returned} or {@code failed} method. These methods
 * do not distinguish refunds from chargebacks, so the event is stored without a type. A later event
 * may reveal the type.
 */
record LegacyPaymentEvent(String paymentId, String id, Money amount) {
  LegacyPaymentEvent {
    Require.text("reference", paymentId, Require.TEXT);
    Require.text("movement", id, Require.TEXT);
    Require.positive("amount", Require.present("amount", amount).amount());
  }

  @Nullable Rejection returned(PaymentEventRecorder events) {
    ProviderPayment payment = events.ledger().payment(paymentId);
    LedgerEntry known = find(payment);
    boolean wasReinstatedFirst =
        known == null
            ? payment.reinstatement(id).isPresent()
            : known instanceof ProviderRefund refund
                && refund.match().isUntyped()
                && refund.is(State.FAILED)
                && refund.amount() < amount.amount();
    if (wasReinstatedFirst) {
      return events.record(PaymentEvent.reversed(paymentId, id, amount));
    }
    if (known == null) {
      add(events.ledger(), payment);
    }
    return null;
  }

  @Nullable Rejection failed(PaymentEventRecorder events) {
    ProviderPayment payment = events.ledger().payment(paymentId);
    if (payment.reinstatement(id).isPresent()) {
      return null;
    }
    LedgerEntry known =
        Objects.requireNonNullElseGet(find(payment), () -> add(events.ledger(), payment));
    if (known instanceof ProviderRefund refund && !isPartOfChargeback(refund)) {
      events.ledger().fail(refund);
      return null;
    }
    Money reinstated = Money.of(Math.min(known.amount(), amount.amount()));
    return events.record(PaymentEvent.reinstated(paymentId, id, reinstated));
  }

  /**
   * Returns whether this failure event proves that a ledger entry of unknown type is a chargeback.
   * A failure of only part of the entry's amount proves this, because a refund cannot fail
   * partially.
   */
  private boolean isPartOfChargeback(ProviderRefund known) {
    return known.match().isUntyped() && known.is(State.SENT) && amount.amount() < known.amount();
  }

  private @Nullable LedgerEntry find(ProviderPayment payment) {
    return Stream.<LedgerEntry>concat(payment.refund(id).stream(), payment.reversal(id).stream())
        .min(Comparator.comparing(LedgerEntry::entryId))
        .orElse(null);
  }

  private ProviderRefund add(PaymentLedger ledger, ProviderPayment payment) {
    return new UnidentifiedRefundMatcher(ledger, payment).addUntyped(id, amount.amount());
  }
}
