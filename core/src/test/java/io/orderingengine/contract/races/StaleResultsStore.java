package io.orderingengine.contract.races;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Seeded bug: queries return a row as the last command computed it, instead of reading it from the
 * store. The result therefore misses concurrent changes.
 */
final class StaleResultsStore extends SeededBugStore {
  /**
   * The last computed version of each updated row, keyed by table and id (the arguments of {@code
   * find}).
   */
  private final Map<List<Object>, Row> decided = new ConcurrentHashMap<>();

  StaleResultsStore(OrderingStore store) {
    super(store);
  }

  @Override
  public void commit(Changes changes) {
    awaitOtherCommit();
    store().commit(changes);
    Table.WITH_ID.forEach(table -> keep(table, changes));
  }

  private <R extends Row> void keep(Table<R> table, Changes changes) {
    for (Changes.Update<R> update : changes.updates(table)) {
      decided.put(List.of(table, update.after().id()), update.after());
    }
  }

  @Override
  public StoreQueries queries() {
    StoreQueries queries = store().queries();
    return (StoreQueries)
        Proxy.newProxyInstance(
            StoreQueries.class.getClassLoader(),
            new Class<?>[] {StoreQueries.class},
            (proxy, method, arguments) -> {
              Row row = decided.get(List.of(arguments));
              try {
                return row == null ? method.invoke(queries, arguments) : row;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
