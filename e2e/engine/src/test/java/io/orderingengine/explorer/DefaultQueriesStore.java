package io.orderingengine.explorer;

import io.orderingengine.explorer.pairs.Rehearsal;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A store that implements only the required queries, and inherits all others. */
final class DefaultQueriesStore extends ForwardingStore {
  /** Receives the arguments of each query before it runs. */
  Consumer<List<Object>> beforeQuery = arguments -> {};

  /** A table that gets no rows, as in data that was stored before that table existed, or null. */
  Table<?> unwritten;

  DefaultQueriesStore() {
    super(InMemoryStore.create());
  }

  @Override
  public void commit(Changes changes) {
    super.commit(unwritten == null ? changes : changes.withoutInserts(unwritten));
  }

  @Override
  public StoreQueries queries() {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          beforeQuery.accept(arguments == null ? List.of() : Arrays.asList(arguments));
          return method.isDefault()
              ? InvocationHandler.invokeDefault(proxy, method, arguments)
              : Rehearsal.invoke(super.queries(), method, arguments);
        };
    return (StoreQueries)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {StoreQueries.class}, handler);
  }

  @Override
  public <R> R atOneMoment(Function<StoreQueries, R> reads) {
    return reads.apply(queries());
  }
}
