package io.orderingengine.internal.audit;

import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tables that an older store lacks. They are found before the audit's snapshot begins, because
 * on PostgreSQL a failed query aborts its transaction.
 */
record MissingTables(Set<Table<?>> tables) {
  static boolean isOptional(Table<?> table) {
    return table.ordinal() >= Table.OPEN_PAYMENTS.ordinal();
  }

  static MissingTables of(StoreQueries queries) {
    return new MissingTables(
        Table.WITH_ID.stream()
            .filter(MissingTables::isOptional)
            .filter(table -> OptionalTables.presenceOf(table, queries) != TablePresence.PRESENT)
            .filter(table -> !OptionalTables.exists(table, queries))
            .collect(Collectors.toSet()));
  }

  /** Returns queries that declare these tables as absent. */
  StoreQueries declaredBy(StoreQueries queries) {
    if (tables.isEmpty()) {
      return queries;
    }
    return (StoreQueries)
        Proxy.newProxyInstance(
            StoreQueries.class.getClassLoader(),
            new Class<?>[] {StoreQueries.class},
            (self, method, arguments) -> {
              if (method.getName().equals("presenceOf") && tables.contains(arguments[0])) {
                return TablePresence.ABSENT;
              }
              try {
                return method.invoke(queries, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }
}
