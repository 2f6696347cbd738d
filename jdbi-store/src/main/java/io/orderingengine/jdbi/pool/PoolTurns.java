package io.orderingengine.jdbi.pool;

import io.orderingengine.exception.StoreTimeoutException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits slow work to its {@link PoolShare}, so that a crawler cannot take the connections that
 * sales need. Calls get their turns in the order of arrival. All stores on a pool share one
 * instance. Thread-safe.
 */
final class PoolTurns {

  /** Not a map, because a proxy of a data source need not support {@code hashCode}. */
  private static final List<PoolTurns> ALL = new ArrayList<>();

  private final WeakReference<Object> pool;
  private final Map<PoolShare, Turns> queues = new ConcurrentHashMap<>();

  private PoolTurns(Object pool) {
    this.pool = new WeakReference<>(pool);
  }

  static PoolTurns of(PoolInfo pool) {
    synchronized (ALL) {
      ALL.removeIf(limit -> limit.pool.refersTo(null));
      for (PoolTurns limit : ALL) {
        if (limit.pool.refersTo(pool.identity())) {
          return limit;
        }
      }
      var created = new PoolTurns(pool.identity());
      ALL.add(created);
      return created;
    }
  }

  /**
   * Waits uninterruptibly for a turn, and runs the work.
   *
   * @param poolSize the pool's current maximum size, or 0 if unknown
   * @param waited the part of the timeout that has already passed
   */
  <R extends @Nullable Object> R run(
      PoolShare kind, int poolSize, Duration timeout, Duration waited, Supplier<R> work) {
    Turns turns = queues.computeIfAbsent(kind, none -> new Turns());
    int share = kind.of(poolSize);
    turns.resize(share);
    if (!TimedWait.uninterruptibly(
        timeout.minus(waited), nanos -> turns.tryAcquire(nanos, TimeUnit.NANOSECONDS))) {
      throw new StoreTimeoutException(
          ("the query did not start within %s s, because at most %s %s run at once on this pool:"
                  + " cache frequent results, limit the rate, or enlarge the pool")
              .formatted(timeout.toMillis() / 1_000.0, share, kind.label));
    }
    try {
      return work.get();
    } finally {
      turns.release();
    }
  }

  /** A fair semaphore whose size can change while permits are in use. */
  private static final class Turns extends Semaphore {
    private static final long serialVersionUID = 1;

    private int size;

    Turns() {
      super(0, /* fair= */ true);
    }

    synchronized void resize(int wanted) {
      if (wanted > size) {
        release(wanted - size);
      } else {
        reducePermits(size - wanted);
      }
      size = wanted;
    }
  }
}
