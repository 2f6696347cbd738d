package io.orderingengine.spring.console;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.StoreQueries;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** An in-memory store that can inject outages, failed commits and lost commit responses. */
final class OutageSimulatingStore extends ForwardingStore {
  volatile boolean isDown;

  /**
   * If true, the next commit is written but throws {@link OutcomeUnknownException}, and then an
   * outage begins.
   */
  volatile boolean losesNextResponse;

  /** The number of commits that will succeed before all further commits fail. */
  final AtomicInteger commitsLeft = new AtomicInteger(Integer.MAX_VALUE);

  private final AtomicReference<@Nullable Runnable> beforeCommit = new AtomicReference<>();

  private final AtomicInteger queriesLeft = new AtomicInteger(Integer.MAX_VALUE);

  OutageSimulatingStore() {
    super(InMemoryStore.create());
  }

  /**
   * Lets the given number of queries succeed, and fails all later queries with an error that the
   * engine does not retry.
   */
  void failQueriesAfter(int queries) {
    queriesLeft.set(queries);
  }

  void beforeNextCommit(Runnable action) {
    beforeCommit.set(action);
  }

  @Override
  public synchronized void commit(Changes changes) {
    Runnable action = beforeCommit.getAndSet(null);
    if (action != null) {
      action.run();
    }
    if (commitsLeft.get() == 0) {
      throw new StoreException("the disk is full", new IllegalStateException());
    }
    super.commit(changes);
    commitsLeft.decrementAndGet();
    if (losesNextResponse) {
      losesNextResponse = false;
      isDown = true;
      throw new OutcomeUnknownException("the connection was reset", null);
    }
  }

  @Override
  public StoreQueries queries() {
    if (isDown) {
      throw new StoreUnavailableException("the server is <gone>", new IllegalStateException());
    }
    if (queriesLeft.getAndDecrement() <= 0) {
      throw new StoreException("a table is damaged", new IllegalStateException());
    }
    return super.queries();
  }
}
