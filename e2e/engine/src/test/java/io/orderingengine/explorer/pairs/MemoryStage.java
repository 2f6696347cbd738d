package io.orderingengine.explorer.pairs;

import io.orderingengine.explorer.StoredRows;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** An in-memory store. Each call of the store or its queries counts as a statement. */
final class MemoryStage implements Stage {
  private OrderingStore store;
  private OrderingStore pausing;

  @Override
  public void reset(StoredRows rows, Pause pause) {
    store = InMemoryStore.create();
    rows.insertInto(store);
    pausing = pausing(OrderingStore.class, store, pause);
  }

  private static <T> T pausing(Class<T> api, T real, Pause pause) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (arguments != null && pause.isNext()) {
            pause.stop(method.getName());
          }
          Object result = Rehearsal.invoke(real, method, arguments);
          return method.getReturnType() == StoreQueries.class
              ? pausing(StoreQueries.class, (StoreQueries) result, pause)
              : result;
        };
    return api.cast(Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler));
  }

  @Override
  public OrderingStore first() {
    return pausing;
  }

  @Override
  public OrderingStore second() {
    return store;
  }

  @Override
  public String toString() {
    return "memory";
  }
}
