package io.orderingengine.spi;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.support.SqlStates;
import java.util.List;
import java.util.function.Supplier;

/**
 * Detects the tables that a store lacks because it was written for an earlier version. Such a store
 * may throw anything for a table that it does not know.
 *
 * <p>A store can {@linkplain StoreQueries#presenceOf declare} its tables. Otherwise, a table counts
 * as missing only if reading it fails repeatedly while reading the users works before and after. A
 * conflict, a timeout or an unavailable store never counts. Callers must not cache that a table is
 * missing, so that no failure has a lasting effect.
 *
 * <p>A store that declares any table present, even one that no version has, may be as old as
 * version 10. Later tables are therefore probed. If such a probe fails with an SQLSTATE, only
 * "undefined table" counts as missing.
 */
public final class OptionalTables {
  private static final int PROBES = 3;

  /** A probe selects no row, because a damaged one would fail calls that do not need it. */
  private static final long BEYOND_ALL_IDS = Long.MAX_VALUE - 1;

  private OptionalTables() {}

  /** Returns whether the store has the table. Throws the store's failure during an outage. */
  public static boolean exists(Table<? extends Row> table, StoreQueries queries) {
    if (declared(table, queries) == TablePresence.ABSENT) {
      return false;
    }
    for (int i = 0; i < PROBES; i++) {
      try {
        var unused = queries.chunk(table, BEYOND_ALL_IDS, 1);
        return true;
      } catch (RuntimeException | AssertionError failure) {
        if (isError(failure, table, queries)) {
          addRemedy(failure, table);
          throw failure;
        }
        var unused = queries.chunk(Table.USERS, BEYOND_ALL_IDS, 1);
      }
    }
    return false;
  }

  /** Runs a query on a table, or returns no rows if the store lacks the table. */
  public static <R extends Row> List<R> read(
      Table<R> table, StoreQueries queries, Supplier<List<R>> query) {
    try {
      return declared(table, queries) == TablePresence.ABSENT ? List.of() : query.get();
    } catch (RuntimeException | AssertionError failure) {
      if (isError(failure, table, queries)) {
        addRemedy(failure, table);
        throw failure;
      } else if (exists(table, queries)) {
        throw failure;
      }
      return List.of();
    }
  }

  /** Runs {@link StoreQueries#ofOrders}, unless there are no ids or the store lacks the table. */
  public static <R extends OrderFactRow> List<R> ofOrders(
      Table<R> table, RowIds orderIds, StoreQueries queries) {
    return orderIds.isEmpty()
        ? List.of()
        : read(table, queries, () -> queries.ofOrders(table, orderIds));
  }

  /**
   * Runs {@link StoreQueries#findByKeys}, unless there are no keys or the store lacks the table.
   */
  public static <R extends Row> List<R> findByKeys(
      Table<R> table, RowIds keys, StoreQueries queries) {
    return keys.isEmpty() ? List.of() : read(table, queries, () -> queries.findByKeys(table, keys));
  }

  /** Returns what the store declares, or {@code UNKNOWN} if it may not know the table. */
  public static TablePresence presenceOf(Table<?> table, StoreQueries queries) {
    TablePresence declared = declared(table, queries);
    boolean isBlind =
        declared == TablePresence.PRESENT
            && isAfterVersion10(table)
            && declared(Table.NONEXISTENT, queries) == TablePresence.PRESENT;
    return isBlind ? TablePresence.UNKNOWN : declared;
  }

  private static boolean isAfterVersion10(Table<?> table) {
    return table.ordinal() > Table.ORDER_METADATA.ordinal() && table != Table.COMMAND_KEYS;
  }

  /**
   * Explains the failure of a newer table, which an older store may have declared by mistake. A
   * plain {@link StoreException} is thrown with a longer message. Other failures must keep their
   * type, and get a suppressed exception.
   */
  private static void addRemedy(Throwable failure, Table<?> table) {
    if (isAfterVersion10(table) && !isTransient(failure)) {
      String remedy =
          "if your own store lacks the table "
              + table
              + ", let StoreQueries.presenceOf return ABSENT for it";
      if (failure.getClass() == StoreException.class) {
        var explained =
            new StoreException(failure.getMessage() + "; " + remedy, failure.getCause());
        explained.setStackTrace(failure.getStackTrace());
        throw explained;
      }
      failure.addSuppressed(new StoreException(remedy));
    }
  }

  /** An older proxy may throw for a table that it does not know. */
  private static TablePresence declared(Table<?> table, StoreQueries queries) {
    try {
      return queries.presenceOf(table);
    } catch (RuntimeException | AssertionError olderProxy) {
      return TablePresence.UNKNOWN;
    }
  }

  /**
   * An older proxy may forward the declaration of the store behind it, and still throw its own
   * exception for a newer table. Inside a snapshot, an SQL error may not be translated yet.
   */
  private static boolean isErrorOfDeclaredTable(
      Throwable failure, Table<?> table, StoreQueries queries) {
    boolean isSqlError = SqlStates.of(failure).isPresent();
    return presenceOf(table, queries) == TablePresence.PRESENT
        ? isSqlError || failure instanceof StoreException
        : isSqlError && !SqlStates.isUndefinedTable(failure);
  }

  /** Returns whether a failure cannot mean that the table is missing. */
  private static boolean isError(Throwable failure, Table<?> table, StoreQueries queries) {
    return (declared(table, queries) == TablePresence.PRESENT
            && isErrorOfDeclaredTable(failure, table, queries))
        || isTransient(failure);
  }

  private static boolean isTransient(Throwable failure) {
    return failure instanceof StoreUnavailableException
        || failure instanceof StoreTimeoutException
        || failure instanceof StoreConflictException
        || failure instanceof HostTransactionLostException;
  }
}
