package io.orderingengine.internal.execution;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Detects that blocked callers get no CPU time to pick up their results. The operating system gives
 * all virtual threads together only the share of a few threads. Commit threads that went on placing
 * orders would take the time that those callers need to pay.
 *
 * <p>Results are counted in slices of 100 ms, or of a hundredth of a shorter command timeout. A
 * result is late one slice after the end of its own, and no longer counts eight slices later. So
 * stuck callers delay the others for less than a second, and only if there are many.
 *
 * <p>All times are values of {@link System#nanoTime}. Thread-safe, but only one thread at a time
 * may call {@link #areMany}.
 */
final class LateCallers {
  private static final int MANY = 100;
  private static final int SLICES_UNTIL_STUCK = 9;
  private static final long MAX_SLICE_NANOS = Duration.ofMillis(100).toNanos();

  private record Slice(long end, AtomicInteger sleepers) {}

  private final Deque<Slice> earlier = new ArrayDeque<>();
  private final long sliceNanos;
  private volatile AtomicInteger current = new AtomicInteger();
  private long currentStart;

  LateCallers(Duration timeout, long now) {
    sliceNanos = Math.min(MAX_SLICE_NANOS, timeout.toNanos() / 100);
    currentStart = now;
  }

  /** Counts a result, and returns the counter that its caller must decrement when she wakes. */
  AtomicInteger addResult() {
    AtomicInteger sleepers = current;
    sleepers.incrementAndGet();
    return sleepers;
  }

  boolean areMany(long now) {
    if (now - currentStart >= sliceNanos) {
      earlier.add(new Slice(now, current));
      current = new AtomicInteger();
      currentStart = now;
    }
    while (!earlier.isEmpty() && now - earlier.element().end() >= SLICES_UNTIL_STUCK * sliceNanos) {
      earlier.remove();
    }
    int late = 0;
    for (Slice slice : earlier) {
      late += now - slice.end() >= sliceNanos ? slice.sleepers().get() : 0;
    }
    return late >= MANY;
  }
}
