package io.orderingengine.payment;

import java.time.Instant;

/**
 * A payment event in an order's ledger, with the time at which it was recorded. Immutable.
 *
 * @param event the event
 * @param recordedAt when the engine recorded the event
 */
public record RecordedPaymentEvent(PaymentEvent event, Instant recordedAt) {}
