package io.orderingengine.memory;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the store contract on a store that implements only the required methods of the manual's
 * "Writing a store", and inherits every default method.
 */
@Tag("everything")
@Execution(ExecutionMode.CONCURRENT)
class RequiredMethodsStoreTest extends StoreContractSuite {
  @Override
  protected StoreFixture newFixture() {
    var store = new RequiredMethodsStore(InMemoryStore.create());
    return () -> store;
  }

  @Override
  protected int sequences() {
    return 100;
  }

  private record RequiredMethodsStore(OrderingStore store) implements OrderingStore {
    @Override
    public Rows read(RowKeys keys) {
      return store.read(keys);
    }

    @Override
    public void commit(Changes changes) {
      store.commit(changes);
    }

    @Override
    public StoreQueries queries() {
      return withoutOverrides(store.queries());
    }

    @Override
    public <R> R atOneMoment(Function<StoreQueries, R> reads) {
      return store.atOneMoment(queries -> reads.apply(withoutOverrides(queries)));
    }

    @Override
    public long reserveIds(int count) {
      return store.reserveIds(count);
    }

    @Override
    public void close() {
      store.close();
    }
  }

  private static StoreQueries withoutOverrides(StoreQueries queries) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          try {
            return method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(queries, arguments);
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        };
    Class<?>[] types = {StoreQueries.class};
    return (StoreQueries) Proxy.newProxyInstance(types[0].getClassLoader(), types, handler);
  }
}
