package io.orderingengine.spring;

import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Returns the stores' reserved connections when the application context stops, and reserves others
 * when it starts again. Thread-safe.
 *
 * <p>A store also notices by itself that its pool is suspended, but that is too late for a CRaC
 * checkpoint: Spring Boot evicts HikariCP's connections and does not wait for borrowed ones.
 */
final class ReserveLifecycle implements SmartLifecycle {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.spring");

  /** Stops after the web server and the jobs, and before the pool, whose phase is 0. */
  private static final int PHASE = 1;

  private final List<OrderingStore> stores;
  private boolean wasStopped;
  private boolean running;

  ReserveLifecycle(ObjectProvider<OrderingStore> stores) {
    this.stores = stores.stream().filter(JdbiStore.class::isInstance).toList();
  }

  @Override
  public synchronized void start() {
    if (wasStopped) {
      stores.forEach(ReserveLifecycle::reopen);
    }
    running = true;
  }

  /**
   * Runs a query, because a closed {@link JdbiStore} reserves connections again when it is used.
   */
  private static void reopen(OrderingStore store) {
    try {
      var unused = store.queries().find(Table.USERS, 0);
    } catch (StoreException failure) {
      LOGGER.log(Level.WARNING, "the ordering engine cannot reach its database yet", failure);
    }
  }

  @Override
  public synchronized void stop() {
    stores.forEach(OrderingStore::close);
    wasStopped = true;
    running = false;
  }

  @Override
  public synchronized boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
