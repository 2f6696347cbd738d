package io.orderingengine.internal.command.ledger;

import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a ledger entry. Entries are ordered by creation time, then by id.
 *
 * @param key the idempotency key for the provider; null for a lump-sum refund and for entries from
 *     before schema version 5
 */
public record EntryId(long value, @Nullable String key, Instant createdAt)
    implements Comparable<EntryId> {
  private static final Comparator<EntryId> OLDEST_FIRST =
      Comparator.comparing(EntryId::createdAt).thenComparingLong(EntryId::value);

  EntryId withoutKey() {
    return new EntryId(value, null, createdAt);
  }

  @Override
  public int compareTo(EntryId other) {
    return OLDEST_FIRST.compare(this, other);
  }
}
