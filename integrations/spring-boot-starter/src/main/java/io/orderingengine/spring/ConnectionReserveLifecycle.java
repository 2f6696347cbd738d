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
 * Releases the stores' reserved connections when the application context stops, and reserves new
 * connections when the context restarts. Thread-safe.
 *
 * <p>A store also releases its connections when it detects that the pool is suspended. That is too
 * late for a CRaC checkpoint, because Spring Boot does not wait for borrowed connections when it
 * empties the HikariCP pool.
 */
final class ConnectionReserveLifecycle implements SmartLifecycle {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.spring");

  /**
   * The lifecycle phase. This bean stops after the web server and the jobs, and before the
   * connection pool, whose phase is 0.
   */
  private static final int PHASE = 1;

  private final List<OrderingStore> stores;
  private boolean wasStopped;
  private boolean running;

  ConnectionReserveLifecycle(ObjectProvider<OrderingStore> stores) {
    this.stores = stores.stream().filter(JdbiStore.class::isInstance).toList();
  }

  @Override
  public synchronized void start() {
    if (wasStopped) {
      stores.forEach(ConnectionReserveLifecycle::reopen);
    }
    running = true;
  }

  /** Runs a dummy query, which makes a closed {@link JdbiStore} reserve connections again. */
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
