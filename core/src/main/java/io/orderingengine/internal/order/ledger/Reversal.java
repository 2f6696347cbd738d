package io.orderingengine.internal.order.ledger;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A chargeback or other reversal of a payment.
 *
 * @param undoneAt when the whole reversal was undone, or null. Only stored data has such a time
 */
public record Reversal(
    LedgerEntryId entryId,
    String paymentId,
    String eventId,
    long amount,
    Instant recordedAt,
    @Nullable Instant undoneAt)
    implements LedgerEntry {}
