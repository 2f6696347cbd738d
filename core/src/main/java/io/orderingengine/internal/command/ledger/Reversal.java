package io.orderingengine.internal.command.ledger;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A chargeback, or another reversal of a payment.
 *
 * @param undoneAt when a deprecated call reported the whole reversal as failed, or null
 */
public record Reversal(
    EntryId entryId,
    String paymentId,
    String eventId,
    long amount,
    Instant recordedAt,
    @Nullable Instant undoneAt)
    implements LedgerEntry {}
