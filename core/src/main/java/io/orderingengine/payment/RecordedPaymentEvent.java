package io.orderingengine.payment;

import java.time.Instant;

/**
 * A payment event in an order's ledger, with the time at which it was recorded. Immutable.
 *
 * @param event the event
 * @param recordedAt when the engine recorded the event
 * @param isManual whether an operator paid this refund without the provider; see {@link
 *     Payments#recordManualRefund}. The event's id is then {@code manual-} followed by the
 *     {@linkplain PendingRefund#id refund's id}
 */
public record RecordedPaymentEvent(PaymentEvent event, Instant recordedAt, boolean isManual) {}
