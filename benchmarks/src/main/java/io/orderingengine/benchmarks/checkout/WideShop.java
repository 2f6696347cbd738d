package io.orderingengine.benchmarks.checkout;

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
 * An imitated database server with as many cores as you like. Its rows are in memory, and its work
 * takes time, but no processor of this machine. So it shows what a large server would do, as far as
 * this machine can keep up.
 */
final class WideShop implements Shop {
  /** To the server and back, and the flush of its log, in nanoseconds. */
  private static final long TRIP = 300_000;

  private static final long FLUSH = 300_000;

  private final OrderingStore rows;
  private final Settings settings;

  /** When each core will have done what it has been given, by {@link System#nanoTime}. */
  private final PriorityQueue<Long> cores;

  private final Map<Long, ReentrantLock> locks = new ConcurrentHashMap<>();

  /**
   * The processor time of a checkout in nanoseconds, as measured on PostgreSQL 18.
   *
   * @param transaction for a commit, whatever it writes
   * @param read for the rows of an order
   * @param write before the contended rows are locked
   * @param locked while they are locked
   */
  private record Costs(long transaction, long read, long write, long locked) {}

  WideShop(OrderingStore rows, Settings settings) {
    this.rows = rows;
    this.settings = settings;
    cores = new PriorityQueue<>(Collections.nCopies(settings.cores(), System.nanoTime()));
  }

  @Override
  public OrderingStore rows() {
    return rows;
  }

  @Override
  public Arm open(Implementation kind) {
    return switch (kind) {
      case OURS -> {
        int lanes = Math.max(2, Math.min(32, settings.pool() / 2));
        yield open(new Costs(150_000, 30_000, 115_000, 20_000), Grouping.between(2, lanes, 2_000));
      }
      case JDBC -> open(new Costs(0, 165_000, 600_000, 100_000), Grouping.none());
      default -> throw new IllegalArgumentException("the imitated server has no arm " + kind);
    };
  }

  /** An engine for each process of the application, which take turns. */
  private Arm open(Costs costs, Grouping grouping) {
    List<EngineArm> processes =
        Stream.generate(() -> new Connections(costs, grouping))
            .map(store -> EngineArm.of(Implementation.OURS, store, () -> store, null))
            .limit(settings.processes())
            .toList();
    var next = new AtomicInteger();
    return cart -> processes.get(next.getAndIncrement() % processes.size()).checkout(cart);
  }

  /** Gives work to the core that is free first, and waits until it is done. */
  private void work(long nanos) {
    long end;
    synchronized (cores) {
      end = Math.max(System.nanoTime(), cores.remove()) + nanos * settings.slowMotion();
      cores.add(end);
    }
    pauseUntil(end);
  }

  /** Waits without a core. */
  private void pause(long nanos) {
    pauseUntil(System.nanoTime() + nanos * settings.slowMotion());
  }

  private static void pauseUntil(long end) {
    for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  /** A process's pool. A row stays locked from its update to the flush. */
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
        pause(TRIP);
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
        pause(TRIP);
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

    /** The rows outlive this pool. */
    @Override
    public void close() {}
  }
}
