package io.orderingengine.benchmarks.database;

import io.orderingengine.benchmarks.shop.EngineShopOperations;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.ShopOperations;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * A simulated database server with a configurable number of cores. The rows are in memory, and
 * server work is simulated by sleeping, which uses no local CPU. The results estimate the
 * throughput on a large server, as long as this machine can generate the load.
 */
final class SimulatedServerStore implements BenchmarkStore {
  /** The duration of a network round trip, in nanoseconds. A log flush takes equally long. */
  private static final long ROUND_TRIP = 300_000;

  private static final long FLUSH = 300_000;

  private final OrderingStore rows;
  private final BenchmarkSettings settings;

  /** The {@link System#nanoTime} at which each simulated core becomes idle. */
  private final PriorityQueue<Long> cores;

  private final Map<Long, ReentrantLock> locks = new ConcurrentHashMap<>();

  /**
   * The server's CPU time for a checkout, in nanoseconds, as measured on PostgreSQL 18.
   *
   * @param transaction the fixed cost of a commit
   * @param read the cost of reading one order's rows
   * @param write the cost per order before the contended rows are locked
   * @param locked the cost per order while the contended rows are locked
   */
  private record Costs(long transaction, long read, long write, long locked) {}

  SimulatedServerStore(OrderingStore rows, BenchmarkSettings settings) {
    this.rows = rows;
    this.settings = settings;
    cores = new PriorityQueue<>(Collections.nCopies(settings.cores(), System.nanoTime()));
  }

  @Override
  public OrderingStore rows() {
    return rows;
  }

  @Override
  public ShopOperations open(Implementation kind) {
    return switch (kind) {
      case OURS -> {
        int commitThreads = Math.max(2, Math.min(32, settings.pool() / 2));
        yield open(
            new Costs(150_000, 30_000, 115_000, 20_000), Grouping.between(2, commitThreads, 2_000));
      }
      case JDBC -> open(new Costs(0, 165_000, 600_000, 100_000), Grouping.none());
      default -> throw new IllegalArgumentException("the imitated server has no arm " + kind);
    };
  }

  /** Builds one engine per simulated application process, and distributes the calls round-robin. */
  private ShopOperations open(Costs costs, Grouping grouping) {
    List<EngineShopOperations> processes =
        Stream.generate(() -> new Connections(costs, grouping))
            .map(store -> EngineShopOperations.of(Implementation.OURS, store, () -> store, null))
            .limit(settings.processes())
            .toList();
    var next = new AtomicInteger();
    return cart -> processes.get(next.getAndIncrement() % processes.size()).checkout(cart);
  }

  /** Schedules work on the core that becomes idle first, and waits until the work is done. */
  private void work(long nanos) {
    long end;
    synchronized (cores) {
      end = Math.max(System.nanoTime(), cores.remove()) + nanos * settings.slowMotion();
      cores.add(end);
    }
    pauseUntil(end);
  }

  /** Waits without occupying a simulated core. */
  private void pause(long nanos) {
    pauseUntil(System.nanoTime() + nanos * settings.slowMotion());
  }

  private static void pauseUntil(long end) {
    for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  /**
   * The simulated connection pool of one application process. An updated row stays locked until the
   * log flush ends.
   */
  private final class Connections extends ForwardingStore {
    private final Semaphore free = new Semaphore(settings.pool(), true);
    private final Costs costs;
    private final Grouping grouping;

    Connections(Costs costs, Grouping grouping) {
      super(rows);
      this.costs = costs;
      this.grouping = grouping;
    }

    @Override
    public Grouping grouping() {
      return grouping;
    }

    @Override
    public Rows read(RowKeys keys) {
      free.acquireUninterruptibly();
      try {
        pause(ROUND_TRIP);
        work(costs.read * Math.max(1, keys.ids(Table.BALANCES).size()));
        return super.read(keys);
      } finally {
        free.release();
      }
    }

    @Override
    public void commit(Changes changes) {
      int orders = Math.max(1, changes.inserts(Table.ORDERS).size());
      List<ReentrantLock> updated =
          changes.updates(Table.PRODUCT_OPTIONS).stream()
              .map(row -> row.before().id())
              .sorted()
              .map(id -> locks.computeIfAbsent(id, none -> new ReentrantLock(true)))
              .toList();
      free.acquireUninterruptibly();
      try {
        pause(ROUND_TRIP);
        work(costs.transaction + costs.write * orders);
        updated.forEach(ReentrantLock::lock);
        try {
          work(costs.locked * orders);
          pause(FLUSH);
          super.commit(changes);
        } finally {
          updated.forEach(ReentrantLock::unlock);
        }
      } finally {
        free.release();
      }
    }

    /** Does nothing, because the underlying store outlives this pool. */
    @Override
    public void close() {}
  }
}
