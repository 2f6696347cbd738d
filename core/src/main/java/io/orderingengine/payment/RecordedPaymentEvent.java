package io.orderingengine.payment;

import java.time.Instant;

/**
 * An event in an order's ledger. Immutable.
 *
 * @param event the event
 * @param recordedAt when the engine recorded it
 */
public record RecordedPaymentEvent(PaymentEvent event, Instant recordedAt) {}
