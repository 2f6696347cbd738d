package io.orderingengine.internal.audit;

import io.orderingengine.audit.Drift;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares an actual and an expected sum for each id. Uses constant memory for any number of ids,
 * and accepts entries in any order.
 *
 * <p>The first pass hashes the ids into buckets. Each bucket accumulates {@code (actual - expected)
 * * hash(id)}, where the hash is odd. A bucket's total is zero if all of its sums match. A mismatch
 * goes undetected with a probability of one in 2<sup>52</sup>. A second pass keeps exact sums for
 * each id in the non-zero buckets.
 */
final class SumComparison {
  private static final int BUCKET_BITS = 12;

  /**
   * An approximate limit on the entries that the second pass examines. The second pass always
   * examines at least one hash bucket, even if that exceeds the limit.
   */
  private static final long MAX_ENTRIES = 100_000;

  private static final int MAX_BUCKETS = 64;

  private final String subject;
  private final long[] differences = new long[1 << BUCKET_BITS];
  private @Nullable Map<Long, long[]> sumsById;
  private long entries;

  SumComparison(String subject) {
    this.subject = subject;
  }

  /** Adds to the actual sum. */
  void actual(long id, long amount) {
    add(id, amount, 0);
  }

  /** Adds to the expected sum. */
  void expected(long id, long amount) {
    add(id, amount, 1);
  }

  private void add(long id, long amount, int side) {
    long mixed = mix(id);
    int bucket = (int) (mixed >>> (Long.SIZE - BUCKET_BITS));
    if (sumsById == null) {
      entries++;
      differences[bucket] += (side == 0 ? amount : -amount) * (mixed | 1);
    } else if (differences[bucket] != 0) {
      sumsById.computeIfAbsent(id, none -> new long[2])[side] += amount;
    }
  }

  /**
   * Hashes an id with the SplitMix64 finalizer (Steele, Lea, Flood 2014), in which every input bit
   * affects every output bit.
   */
  private static long mix(long id) {
    long mixed = (id + 1) * 0x9e3779b97f4a7c15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }

  /**
   * Prepares the second pass. Returns false if all sums match, so that no second pass is needed.
   */
  boolean prepareSecondPass() {
    long each = entries / differences.length + 1;
    long most = Math.max(1, Math.min(MAX_BUCKETS, MAX_ENTRIES / each));
    int found = 0;
    for (int bucket = 0; bucket < differences.length; bucket++) {
      found += differences[bucket] == 0 ? 0 : 1;
      differences[bucket] = found > most ? 0 : differences[bucket];
    }
    sumsById = new TreeMap<>();
    return found > 0;
  }

  /** Returns the mismatches that the second pass has found. */
  Stream<Drift> drifts() {
    return sumsById == null
        ? Stream.empty()
        : sumsById.entrySet().stream()
            .filter(sums -> sums.getValue()[0] != sums.getValue()[1])
            .map(sums -> new Drift(subject, sums.getKey(), sums.getValue()[0], sums.getValue()[1]));
  }
}
