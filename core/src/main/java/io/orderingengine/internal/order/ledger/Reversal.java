package io.orderingengine.internal.order.ledger;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A chargeback or other reversal of a payment.
 *
 * @param undoneAt when the deprecated API reported that the whole reversal failed, or null
 */
public record Reversal(
    LedgerEntryId entryId,
    String paymentId,
    String eventId,
    long amount,
    Instant recordedAt,
    @Nullable Instant undoneAt)
    implements LedgerEntry {}
