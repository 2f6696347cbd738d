package io.orderingengine.internal.execution;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import io.orderingengine.support.SqlStates;
import io.orderingengine.support.TransparentProxy;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The tables that an older store lacks. They are found outside transactions, because on PostgreSQL
 * a failed query aborts its transaction.
 */
public record MissingTables(Set<Table<?>> tables) {
  private static final long BEYOND_ALL_IDS = Long.MAX_VALUE - 1;

  public static boolean isOptional(Table<?> table) {
    return table.ordinal() >= Table.OPEN_PAYMENTS.ordinal();
  }

  public static MissingTables of(StoreQueries queries) {
    return new MissingTables(
        Table.WITH_ID.stream()
            .filter(MissingTables::isOptional)
            .filter(table -> OptionalTables.presenceOf(table, queries) != TablePresence.PRESENT)
            .filter(table -> !OptionalTables.exists(table, queries))
            .collect(Collectors.toSet()));
  }

  /** Returns whether the database reports that the table does not exist. */
  static boolean isUndefined(Table<? extends Row> table, StoreQueries queries) {
    try {
      var unused = queries.chunk(table, BEYOND_ALL_IDS, 1);
      return false;
    } catch (RuntimeException failure) {
      var unused =
          queries.chunk(
              Table.USERS, BEYOND_ALL_IDS, 1); // throws if no tables have been created yet
      return SqlStates.isUndefinedTable(failure);
    }
  }

  /** Returns whether a table seems to be missing only because this process may not read it. */
  public static boolean isDenied(Table<? extends Row> table, StoreQueries queries) {
    TablePresence presence = OptionalTables.presenceOf(table, queries);
    try {
      if (presence == TablePresence.UNKNOWN) {
        var unused = queries.chunk(table, BEYOND_ALL_IDS, 1);
      }
      return presence == TablePresence.ABSENT && queries.isDenied(table);
    } catch (StoreUnavailableException
        | StoreTimeoutException
        | StoreConflictException
        | HostTransactionLostException inconclusive) {
      throw inconclusive;
    } catch (RuntimeException | AssertionError failure) {
      return SqlStates.isAccessDenied(failure);
    }
  }

  /** Returns queries that declare these tables as absent. */
  public StoreQueries declaredBy(StoreQueries queries) {
    return tables.isEmpty() ? queries : declaring(tables::contains, queries);
  }

  static StoreQueries declaring(Predicate<Table<?>> isAbsent, StoreQueries queries) {
    return TransparentProxy.of(
        StoreQueries.class,
        queries,
        (self, method, arguments) -> {
          if (method.getName().equals("presenceOf") && isAbsent.test((Table<?>) arguments[0])) {
            return TablePresence.ABSENT;
          }
          try {
            return method.invoke(queries, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        });
  }

  /** Returns whether a table has any row, even a damaged one. */
  public static boolean hasRows(Supplier<List<?>> firstRow) {
    try {
      return !firstRow.get().isEmpty();
    } catch (DamagedRowException damaged) {
      return true;
    }
  }
}
