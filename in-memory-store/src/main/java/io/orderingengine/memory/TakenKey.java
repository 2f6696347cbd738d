package io.orderingengine.memory;

import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.util.Objects;

/**
 * An entry of the unique-key index. The entry derives the key's values from the row instead of
 * storing them, to save memory, because every command adds an entry.
 *
 * @param hash the hash code of the {@link UniqueKey}
 * @param row the row as it was inserted; updates do not change its key
 */
record TakenKey<R>(int hash, Table<R> table, R row) {
  static <R> TakenKey<R> of(UniqueKey<?> key, Table<R> table, R row) {
    return new TakenKey<>(key.hashCode(), table, row);
  }

  private UniqueKey<R> key() {
    return Objects.requireNonNull(table.keyOf(row));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TakenKey<?> taken && hash == taken.hash && key().equals(taken.key());
  }

  @Override
  public int hashCode() {
    return hash;
  }

  /** A lookup key that is equal to the index entry with the same {@link UniqueKey}. */
  record Sought(UniqueKey<?> key) {
    @Override
    public boolean equals(Object other) {
      return other instanceof TakenKey<?> taken && key.equals(taken.key());
    }

    @Override
    public int hashCode() {
      return key.hashCode();
    }
  }
}
