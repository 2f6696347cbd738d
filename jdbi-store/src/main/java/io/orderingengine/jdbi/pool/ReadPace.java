package io.orderingengine.jdbi.pool;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Decides when the next request for one kind of read is sent. Thread-safe. */
final class ReadPace {
  /** The requests that run at once on a crowded pool. The other cores serve their callers. */
  private static final int LANES = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

  /** A request that takes longer no longer delays the next one. */
  private static final Duration LANE_TIMEOUT = Duration.ofMillis(50);

  private static final long MIN_HEDGE_NANOS = Duration.ofMillis(750).toNanos();

  private final AtomicReference<Semaphore> lanes = new AtomicReference<>(newLanes());
  private volatile long lastRequestNanos;

  private static Semaphore newLanes() {
    return new Semaphore(LANES, /* fair= */ true);
  }

  /** Takes a lane without waiting. Returns the semaphore to release, or null. */
  @Nullable Semaphore tryLane() {
    Semaphore free = requireNonNull(lanes.get());
    return free.tryAcquire() ? free : null;
  }

  /** Waits for a lane. Returns the semaphore to release, or null after a timeout. */
  @Nullable Semaphore awaitLane() {
    Semaphore free = requireNonNull(lanes.get());
    if (TimedWait.uninterruptibly(
        LANE_TIMEOUT, nanos -> free.tryAcquire(nanos, TimeUnit.NANOSECONDS))) {
      return free;
    }
    lanes.compareAndSet(free, newLanes()); // no stuck request holds the new lanes
    return null;
  }

  /** Records the duration of a request that has answered its batch. */
  void record(long nanos) {
    lastRequestNanos = nanos;
  }

  /** Returns the time after which a request counts as stuck. It is longer on a slow database. */
  long hedgeNanos() {
    return Math.max(MIN_HEDGE_NANOS, 2 * lastRequestNanos);
  }
}
