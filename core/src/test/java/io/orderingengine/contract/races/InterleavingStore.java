package io.orderingengine.contract.races;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A store that runs a competing command at a chosen point: just before the next commit, or just
 * before a given query. It also counts the commits that fail a guard (an optimistic check). It
 * reads an order table by table, so that a command can run between two tables.
 */
public final class InterleavingStore extends SeededBugStore {
  /**
   * The competing commands that have not run yet, keyed by the name of the store method that
   * triggers them.
   */
  private final Map<String, Runnable> pendingCommands = new ConcurrentHashMap<>();

  private final AtomicInteger guardFailures = new AtomicInteger();

  public InterleavingStore(OrderingStore store) {
    super(store);
  }

  /** Runs {@code command} once, just before the next commit. */
  public void beforeNextCommit(Runnable command) {
    pendingCommands.put("commit", command);
  }

  /**
   * Runs {@code command} once, just before the next call of the named {@link StoreQueries} method.
   */
  public void beforeNextQuery(String method, Runnable command) {
    pendingCommands.put(method, command);
  }

  /** Runs {@code command} once, just before the next {@code ofOrders} query of the table. */
  public void beforeNextQuery(Table<?> table, Runnable command) {
    pendingCommands.put("ofOrders " + table, command);
  }

  /** Discards the competing commands that have not run. */
  public void clearPendingCommands() {
    pendingCommands.clear();
  }

  public int guardFailures() {
    return guardFailures.get();
  }

  private void runPendingCommand(String method) {
    Runnable command = pendingCommands.remove(method);
    if (command != null) {
      CompletableFuture.runAsync(command).join();
    }
  }

  @Override
  public StoreQueries queries() {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          String name = method.getName();
          runPendingCommand(name.equals("ofOrders") ? name + " " + arguments[0] : name);
          try {
            return name.equals("orderSnapshot")
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(store().queries(), arguments);
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        };
    Class<?>[] types = {StoreQueries.class};
    return (StoreQueries) Proxy.newProxyInstance(getClass().getClassLoader(), types, handler);
  }

  @Override
  public void commit(Changes changes) {
    runPendingCommand("commit");
    try {
      store().commit(changes);
    } catch (StoreGuardException guardFailure) {
      guardFailures.incrementAndGet();
      throw guardFailure;
    }
  }
}
