package io.orderingengine.contract.races;

import io.orderingengine.exception.StoreException;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Seeded bug: commits lock product options in random order, so they deadlock, and the deadlock is
 * not retried.
 */
final class DeadlockingStore extends SeededBugStore {
  private static final int LOCK_TIMEOUT_MILLIS = 200;

  private final Map<Long, ReentrantLock> locks = new ConcurrentHashMap<>();
  private volatile boolean deadlocked;

  DeadlockingStore(OrderingStore store) {
    super(store);
  }

  @Override
  public void commit(Changes changes) {
    List<Update<ProductOptionRow>> stocks = new ArrayList<>(changes.updates(Table.PRODUCT_OPTIONS));
    Collections.shuffle(stocks);
    Deque<ReentrantLock> held = new ArrayDeque<>();
    try {
      for (Update<ProductOptionRow> stock : stocks) {
        held.push(locked(stock.before().id()));
        if (held.size() == 1) {
          awaitOtherCommit();
        }
      }
      super.commit(changes);
    } finally {
      held.forEach(ReentrantLock::unlock);
    }
  }

  private ReentrantLock locked(long option) {
    ReentrantLock lock = locks.computeIfAbsent(option, any -> new ReentrantLock());
    try {
      if (!deadlocked && lock.tryLock(LOCK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        return lock;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    deadlocked = true;
    throw new StoreException("deadlock at option " + option);
  }
}
