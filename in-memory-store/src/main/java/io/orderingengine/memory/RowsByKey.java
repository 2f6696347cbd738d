package io.orderingengine.memory;

import io.orderingengine.spi.UniqueKey;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of all tables, indexed by unique key. Each row is kept as it was when it got its key.
 *
 * <p>This is a hash table with linear probing, whose slots hold numbers instead of references.
 * Every command adds a key, and with a {@code HashMap}, the garbage collector would spend much of
 * its time tracking new references in a large, old array.
 *
 * <p>Only one thread at a time can write. A concurrent {@link #get} may miss a row, so the reader
 * must validate its optimistic read.
 */
final class RowsByKey {
  private static final long FREE = 0;

  /** An odd multiplier that spreads similar keys: 2^64 divided by the golden ratio. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  /** The rows, numbered from 1 in the order of insertion. A removed row still costs 4 bytes. */
  private final PagedIdMap<Object> rows = new PagedIdMap<>();

  /** A used slot has a key's hash in its upper half, and the row's number in its lower half. */
  private volatile long[] slots = new long[16];

  private int lastNumber;
  private int size;

  <R> @Nullable R get(UniqueKey<R> key) {
    long[] current = slots;
    int index = indexOf(key, current);
    return index < 0 ? null : rowWith(key, current[index]);
  }

  /** Adds a row whose key is not in use. */
  void add(UniqueKey<?> key, Object row) {
    if (size >= slots.length / 2) {
      long[] larger = new long[2 * slots.length];
      Arrays.stream(slots).filter(slot -> slot != FREE).forEach(slot -> place(slot, larger));
      slots = larger;
    }
    lastNumber = Math.incrementExact(lastNumber);
    rows.put(lastNumber, row);
    place(((long) hash(key) << Integer.SIZE) | lastNumber, slots);
    size++;
  }

  /** Removes a key, if it is in use. */
  void remove(UniqueKey<?> key) {
    int index = indexOf(key, slots);
    if (index < 0) {
      return;
    }
    rows.put(numberIn(slots[index]), null);
    slots[index] = FREE;
    size--;
    // A search stops at a free slot, so the slots behind the gap are placed again.
    for (int i = wrap(index + 1, slots); slots[i] != FREE; i = wrap(i + 1, slots)) {
      long moved = slots[i];
      slots[i] = FREE;
      place(moved, slots);
    }
  }

  /** Returns all rows, in no particular order. */
  Stream<Object> stream() {
    return Arrays.stream(slots)
        .filter(slot -> slot != FREE)
        .mapToObj(slot -> Objects.requireNonNull(rows.get(numberIn(slot))));
  }

  private int indexOf(UniqueKey<?> key, long[] slots) {
    int hash = hash(key);
    for (int i = wrap(hash, slots); slots[i] != FREE; i = wrap(i + 1, slots)) {
      if (hashIn(slots[i]) == hash && rowWith(key, slots[i]) != null) {
        return i;
      }
    }
    return -1;
  }

  /** Returns the slot's row if it has this key, or else null. */
  private <R> @Nullable R rowWith(UniqueKey<R> key, long slot) {
    Class<R> type = key.table().rowType();
    Object found = rows.get(numberIn(slot));
    R row = type.isInstance(found) ? type.cast(found) : null;
    return row != null && key.equals(key.table().keyOf(row)) ? row : null;
  }

  private static void place(long slot, long[] slots) {
    int i = wrap(hashIn(slot), slots);
    while (slots[i] != FREE) {
      i = wrap(i + 1, slots);
    }
    slots[i] = slot;
  }

  /** Returns a hash that, unlike {@code hashCode}, rarely collides for pairs of nearby ids. */
  private static int hash(UniqueKey<?> key) {
    long hash = key.table().ordinal();
    for (Object value : key.values()) {
      hash = (hash + value.hashCode()) * SPREAD;
    }
    return hashIn(hash);
  }

  private static int hashIn(long slot) {
    return (int) (slot >>> Integer.SIZE);
  }

  private static int numberIn(long slot) {
    return (int) slot;
  }

  private static int wrap(int index, long[] slots) {
    return index & (slots.length - 1);
  }
}
