package io.orderingengine.spi;

import java.util.Arrays;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A set of row ids in ascending order. Immutable. */
public final class RowIds {
  private static final int CHUNK = 1_000;
  private static final RowIds NONE = new RowIds(new long[0]);

  private final long[] sorted;

  private RowIds(long[] sorted) {
    this.sorted = sorted;
  }

  /** Returns the empty set. */
  public static RowIds none() {
    return NONE;
  }

  /** Returns a set with one id. */
  public static RowIds of(long id) {
    return new RowIds(new long[] {id});
  }

  /** Applies {@code id} to each item and returns the distinct results. */
  public static <T> RowIds of(Collection<? extends T> items, ToLongFunction<? super T> id) {
    long[] ids = new long[items.size()];
    int i = 0;
    for (T item : items) {
      ids[i++] = id.applyAsLong(item);
    }
    return ids.length == 0 ? NONE : sorted(ids);
  }

  /** Applies {@code ids} to each item and returns the union of the resulting sets. */
  public static <T> RowIds union(Collection<? extends T> items, Function<? super T, RowIds> ids) {
    return of(
        items.stream().flatMapToLong(item -> LongStream.of(ids.apply(item).sorted)).toArray());
  }

  /** Returns the distinct ids in an array. The array is copied. */
  public static RowIds of(long... ids) {
    return sorted(ids.clone());
  }

  private static RowIds sorted(long[] ids) {
    Arrays.sort(ids);
    return new RowIds(distinct(ids));
  }

  private static long[] distinct(long[] sorted) {
    int kept = 0;
    for (int i = 0; i < sorted.length; i++) {
      if (i == 0 || sorted[i] != sorted[i - 1]) {
        sorted[kept++] = sorted[i];
      }
    }
    return kept == sorted.length ? sorted : Arrays.copyOf(sorted, kept);
  }

  /** Returns the number of ids. */
  public int size() {
    return sorted.length;
  }

  /** Returns whether the set is empty. */
  public boolean isEmpty() {
    return sorted.length == 0;
  }

  /** Returns the id at {@code index} in ascending order. */
  public long get(int index) {
    return sorted[index];
  }

  /** Returns the index of an id, or a negative number if it is not in the set. */
  public int indexOf(long id) {
    return sorted.length == 1 && sorted[0] == id ? 0 : Arrays.binarySearch(sorted, id);
  }

  /** Returns the union of this set and {@code others}. */
  public RowIds and(RowIds others) {
    if (isEmpty() || others.isEmpty()) {
      return isEmpty() ? others : this;
    }
    long[] both = Arrays.copyOf(sorted, sorted.length + others.sorted.length);
    System.arraycopy(others.sorted, 0, both, sorted.length, others.sorted.length);
    return of(both);
  }

  /** Returns a new array of the ids in ascending order. */
  public long[] toArray() {
    return sorted.clone();
  }

  /** Splits the ids into sets of at most 1,000, in ascending order, for one query each. */
  public Stream<RowIds> chunks() {
    return IntStream.iterate(0, from -> from < sorted.length, from -> from + CHUNK)
        .mapToObj(from -> Arrays.copyOfRange(sorted, from, Math.min(from + CHUNK, sorted.length)))
        .map(RowIds::new);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RowIds ids && Arrays.equals(sorted, ids.sorted);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(sorted);
  }

  @Override
  public String toString() {
    return Arrays.toString(sorted);
  }
}
