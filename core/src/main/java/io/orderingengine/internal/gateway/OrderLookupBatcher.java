package io.orderingengine.internal.gateway;

import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Combines concurrent order lookups into one query, as group commit does for writes. Thread-safe.
 *
 * <p>If no query is running, a caller becomes the leader and reads the orders of all waiting
 * callers. The query starts after those callers arrived, so each caller sees every commit that
 * preceded its call. If the leader fails or takes longer than {@link #MAX_WAIT_NANOS}, each caller
 * reads its own order.
 */
final class OrderLookupBatcher {
  private static final long MAX_WAIT_NANOS = Duration.ofMillis(100).toNanos();
  private static final int MAX_BATCH = 128;

  private final AtomicBoolean isReading = new AtomicBoolean();

  private final Queue<Request> waiting = new ConcurrentLinkedQueue<>();

  /** One caller's lookup. The volatile write of {@code isDone} publishes the result. */
  private static final class Request {
    final Thread caller = Thread.currentThread();
    final long id;
    final boolean needsLedger;
    volatile boolean isTaken;
    volatile boolean isDone;
    @Nullable OrderRows rows;

    /** The order's provider payments, or null if they were not read. */
    @Nullable List<OutsidePaymentRow> payments;

    Request(long id, boolean needsLedger) {
      this.id = id;
      this.needsLedger = needsLedger;
    }
  }

  /** Looks up an order without sharing the query, and returns null if it does not exist. */
  static @Nullable PrefetchedOrder findAlone(long id, boolean needsLedger, StoreQueries queries) {
    OrderRows rows = queries.order(id);
    return rows == null ? null : PrefetchedOrder.of(rows, needsLedger, queries);
  }

  /** Looks up an order outside of any transaction, and returns null if it does not exist. */
  @Nullable PrefetchedOrder find(long id, boolean needsLedger, StoreQueries queries) {
    var request = new Request(id, needsLedger);
    waiting.add(request);
    try {
      await(request, queries);
    } finally {
      if (!request.isTaken) {
        waiting.remove(request);
      }
    }
    if (!request.isDone || request.rows == null) {
      return findAlone(id, needsLedger, queries);
    }
    return PrefetchedOrder.of(request.rows, request.payments, queries);
  }

  private void await(Request request, StoreQueries queries) {
    long end = System.nanoTime() + MAX_WAIT_NANOS;
    while (!request.isDone && end - System.nanoTime() > 0 && !request.caller.isInterrupted()) {
      if (!request.isTaken && isReading.compareAndSet(false, true)) {
        readForAll(queries);
      } else {
        LockSupport.parkNanos(this, end - System.nanoTime());
      }
    }
  }

  private void readForAll(StoreQueries queries) {
    List<Request> batch = new ArrayList<>();
    try {
      for (Request next; batch.size() < MAX_BATCH && (next = waiting.poll()) != null; ) {
        next.isTaken = true;
        batch.add(next);
      }
      read(batch, queries);
    } finally {
      isReading.set(false);
      Request next = waiting.peek();
      LockSupport.unpark(next == null ? null : next.caller);
      for (Request request : batch) {
        request.isDone = true;
        LockSupport.unpark(request.caller);
      }
    }
  }

  private static void read(List<Request> batch, StoreQueries queries) {
    Map<Long, OrderRows> orders = new HashMap<>();
    queries
        .orders(RowIds.of(batch, request -> request.id))
        .forEach(rows -> orders.put(rows.order().id(), rows));
    List<Request> withLedger =
        batch.stream()
            .filter(request -> orders.containsKey(request.id))
            .filter(
                request ->
                    request.needsLedger
                        || PrefetchedOrder.hasProviderPayments(
                            Objects.requireNonNull(orders.get(request.id))))
            .toList();
    Map<Long, List<OutsidePaymentRow>> payments =
        queries.outsidePayments(RowIds.of(withLedger, request -> request.id)).stream()
            .collect(Collectors.groupingBy(OutsidePaymentRow::orderId));
    withLedger.forEach(request -> request.payments = payments.getOrDefault(request.id, List.of()));
    batch.forEach(request -> request.rows = orders.get(request.id));
  }
}
