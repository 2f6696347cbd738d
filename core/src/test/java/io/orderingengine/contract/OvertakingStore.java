package io.orderingengine.contract;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A store that runs a competing command at a chosen point: just before the next commit, or just
 * before a given query. It also counts the commits that fail a guard.
 */
final class OvertakingStore extends PlantedStore {
  /**
   * The competing commands that have not run yet, keyed by the name of the store method that
   * triggers them.
   */
  private final Map<String, Runnable> others = new ConcurrentHashMap<>();

  private final AtomicInteger refusals = new AtomicInteger();

  OvertakingStore(OrderingStore store) {
    super(store);
  }

  /** Runs {@code command} once, just before the next commit. */
  void beforeTheNextCommit(Runnable command) {
    others.put("commit", command);
  }

  /**
   * Runs {@code command} once, just before the next call of the named {@link StoreQueries} method.
   */
  void beforeTheNextQuery(String method, Runnable command) {
    others.put(method, command);
  }

  /** Discards the competing commands that have not run. */
  void letNothingOvertake() {
    others.clear();
  }

  int refusals() {
    return refusals.get();
  }

  private void overtake(String method) {
    Runnable command = others.remove(method);
    if (command != null) {
      CompletableFuture.runAsync(command).join();
    }
  }

  @Override
  public StoreQueries queries() {
    InvocationHandler overtaken =
        (proxy, method, arguments) -> {
          overtake(method.getName());
          try {
            return method.invoke(store().queries(), arguments);
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        };
    Class<?>[] types = {StoreQueries.class};
    return (StoreQueries) Proxy.newProxyInstance(getClass().getClassLoader(), types, overtaken);
  }

  @Override
  public void commit(Changes changes) {
    overtake("commit");
    try {
      store().commit(changes);
    } catch (StoreGuardException refused) {
      refusals.incrementAndGet();
      throw refused;
    }
  }
}
