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
 * A working store that runs another command once: between a command's decision and its commit, or
 * between two of its queries. It counts the commits that fail.
 */
final class OvertakingStore extends PlantedStore {
  /** The other commands, by the name of the method that they overtake. */
  private final Map<String, Runnable> others = new ConcurrentHashMap<>();

  private final AtomicInteger refusals = new AtomicInteger();

  OvertakingStore(OrderingStore store) {
    super(store);
  }

  /** Does this before the next commit. */
  void beforeTheNextCommit(Runnable command) {
    others.put("commit", command);
  }

  /** Does this before the next call of a method of {@link StoreQueries}. */
  void beforeTheNextQuery(String method, Runnable command) {
    others.put(method, command);
  }

  /** Drops the commands that have not run. */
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
