package io.orderingengine.jdbi.pool;

import io.orderingengine.exception.StoreTimeoutException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the queries whose cost grows with a table to a third of a pool, so that a crawler cannot
 * take the connections that sales need. Searches get their turns in the order of arrival. All
 * stores on a pool share one limit. Thread-safe.
 */
final class SearchLimit {
  /** Assumed for a pool whose size cannot be read: HikariCP's default. */
  private static final int DEFAULT_POOL_SIZE = 10;

  /** Not a map, because a proxy of a data source need not support {@code hashCode}. */
  private static final List<SearchLimit> ALL = new ArrayList<>();

  private final WeakReference<Object> pool;
  private final Turns turns = new Turns();

  private SearchLimit(Object pool) {
    this.pool = new WeakReference<>(pool);
  }

  static SearchLimit of(PoolInfo pool) {
    synchronized (ALL) {
      ALL.removeIf(limit -> limit.pool.refersTo(null));
      for (SearchLimit limit : ALL) {
        if (limit.pool.refersTo(pool.identity())) {
          return limit;
        }
      }
      var created = new SearchLimit(pool.identity());
      ALL.add(created);
      return created;
    }
  }

  /**
   * Waits uninterruptibly for a turn, and runs the search.
   *
   * @param poolSize the pool's current maximum size, or 0 if unknown
   */
  <R extends @Nullable Object> R run(int poolSize, Duration timeout, Supplier<R> search) {
    int share = Math.max(1, (poolSize > 0 ? poolSize : DEFAULT_POOL_SIZE) / 3);
    turns.resize(share);
    if (!TimedWait.uninterruptibly(
        timeout, nanos -> turns.tryAcquire(nanos, TimeUnit.NANOSECONDS))) {
      throw new StoreTimeoutException(
          ("the search did not start within %s s, because at most %s searches run at once on this pool:"
                  + " cache frequent searches, limit their rate, or enlarge the pool")
              .formatted(timeout.toMillis() / 1_000.0, share));
    }
    try {
      return search.get();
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
