package io.orderingengine.internal.gateway;

import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.spi.StoreQueries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent callers share the requests that load their orders, as group commit does for
 * writes. Thread-safe.
 *
 * <p>If no load is running, a caller becomes the leader and loads the orders of all waiting
 * callers. It starts after they arrived, so each caller sees every commit that preceded its call.
 * If the leader fails, each caller loads its own order.
 *
 * <p>A leader that takes several times as long as the previous one counts as stuck. One of the
 * callers then replaces it, and loads for all of them, so that a slow database does not get more
 * requests.
 */
final class OrderLookupBatcher {
  private static final long MIN_WAIT_NANOS = Duration.ofMillis(100).toNanos();
  private static final long MAX_WAIT_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int STUCK_FACTOR = 4;
  private static final int MAX_BATCH = 256;

  /** The calls that have no result yet, including those that a leader is loading. */
  private final Queue<Call> waiting = new ConcurrentLinkedQueue<>();

  private final AtomicReference<@Nullable Lead> lead = new AtomicReference<>();
  private volatile long expectedNanos;

  /** A running load, which counts as stuck after {@code nanos}. */
  private record Lead(long start, long nanos) {
    long remainingNanos() {
      return start + nanos - System.nanoTime();
    }
  }

  /** One caller's load. */
  private static final class Call {
    final Thread caller = Thread.currentThread();
    final OrderLoader.Request request;
    volatile boolean isDone;

    /** Null if the leader has failed. */
    volatile @Nullable Map<OrderLoader.Request, LoadedOrder> loaded;

    Call(OrderLoader.Request request) {
      this.request = request;
    }
  }

  /** Loads an order outside of any transaction, and returns null if it does not exist. */
  @Nullable LoadedOrder load(
      long id, OrderSelection selection, Duration timeout, StoreQueries queries) {
    var call = new Call(new OrderLoader.Request(id, selection));
    waiting.add(call);
    try {
      await(call, System.nanoTime() + timeout.toNanos(), queries);
    } finally {
      if (!call.isDone) {
        waiting.remove(call);
      }
    }
    Map<OrderLoader.Request, LoadedOrder> loaded = call.loaded;
    return loaded == null ? OrderLoader.load(id, selection, queries) : loaded.get(call.request);
  }

  private void await(Call call, long end, StoreQueries queries) {
    while (!call.isDone && end - System.nanoTime() > 0 && !call.caller.isInterrupted()) {
      Lead current = lead.get();
      if (current != null && current.remainingNanos() > 0) {
        LockSupport.parkNanos(this, Math.min(current.remainingNanos(), end - System.nanoTime()));
      } else {
        long wait = STUCK_FACTOR * (current == null ? expectedNanos : current.nanos);
        var next =
            new Lead(System.nanoTime(), Math.max(MIN_WAIT_NANOS, Math.min(MAX_WAIT_NANOS, wait)));
        if (lead.compareAndSet(current, next)) {
          loadForAll(next, queries);
        }
      }
    }
  }

  private void loadForAll(Lead own, StoreQueries queries) {
    List<Call> batch = waiting.stream().limit(MAX_BATCH).toList();
    try {
      Map<OrderLoader.Request, LoadedOrder> loaded =
          OrderLoader.load(batch.stream().map(call -> call.request).toList(), queries);
      batch.forEach(call -> call.loaded = loaded);
      expectedNanos = System.nanoTime() - own.start;
    } catch (RuntimeException failure) {
      if (batch.size() == 1 && batch.get(0).caller == Thread.currentThread()) {
        throw failure;
      }
      // Another caller's order may be the cause, so the leader also loads its own again.
    } finally {
      batch.forEach(call -> call.isDone = true);
      waiting.removeIf(call -> call.isDone);
      lead.compareAndSet(own, null);
      Call next = waiting.peek();
      LockSupport.unpark(next == null ? null : next.caller);
      batch.forEach(call -> LockSupport.unpark(call.caller));
    }
  }
}
