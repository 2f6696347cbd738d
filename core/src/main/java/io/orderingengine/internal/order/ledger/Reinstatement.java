package io.orderingengine.internal.order.ledger;

import java.time.Instant;

/**
 * A reversed amount that the provider has returned to the shop, for example after a won dispute.
 */
public record Reinstatement(
    LedgerEntryId entryId, String paymentId, String eventId, long amount, Instant recordedAt)
    implements LedgerEntry {}
