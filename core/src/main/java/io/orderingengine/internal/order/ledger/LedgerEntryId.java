package io.orderingengine.internal.order.ledger;

import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a ledger entry. Entries are ordered by creation time, then by id.
 *
 * @param key the idempotency key for the provider; null for a lump-sum refund and for an entry that
 *     was stored without a key
 */
public record LedgerEntryId(long value, @Nullable String key, Instant createdAt)
    implements Comparable<LedgerEntryId> {
  private static final Comparator<LedgerEntryId> OLDEST_FIRST =
      Comparator.comparing(LedgerEntryId::createdAt).thenComparingLong(LedgerEntryId::value);

  LedgerEntryId withoutKey() {
    return new LedgerEntryId(value, null, createdAt);
  }

  @Override
  public int compareTo(LedgerEntryId other) {
    return OLDEST_FIRST.compare(this, other);
  }
}
