package io.orderingengine.internal.rows;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A table that no call needs until the shop's first row in it, which also inserts a setting. A
 * store that lacks the table therefore keeps working, even if it declares the table by mistake.
 * Afterwards, a process that may not read the table fails, instead of taking it for empty.
 *
 * @param use completes the sentence "this shop has"
 */
public record FeatureTable<R extends Row>(Table<R> table, long settingId, String use) {
  /** Returns whether the shop has any rows. Throws if it has, but this process cannot read them. */
  public boolean isInUse(StoreQueries queries) {
    boolean isInUse =
        !OptionalTables.read(
                Table.SETTINGS,
                queries,
                () -> Stream.ofNullable(queries.find(Table.SETTINGS, settingId)).toList())
            .isEmpty();
    if (isInUse && OptionalTables.presenceOf(table, queries) == TablePresence.ABSENT) {
      throw new UnsupportedOperationException(
          "this shop has %s, so this call reads the table %s: GRANT SELECT on it to your database user, and restart"
              .formatted(use, table));
    }
    return isInUse;
  }

  /**
   * Runs a query on the table. Asks for the setting only in doubt, because a locking read of it
   * would make all callers wait for each other.
   */
  public List<R> read(StoreQueries queries, Supplier<List<R>> query) {
    if (OptionalTables.presenceOf(table, queries) != TablePresence.PRESENT) {
      return isInUse(queries) ? query.get() : List.of();
    }
    try {
      return OptionalTables.read(table, queries, query);
    } catch (HostTransactionLostException
        | StoreUnavailableException
        | StoreTimeoutException failure) {
      throw failure;
    } catch (RuntimeException failure) {
      if (mayBeInUse(queries)) {
        throw failure;
      }
      return List.of(); // an older store has declared a table that it lacks
    }
  }

  private boolean mayBeInUse(StoreQueries queries) {
    try {
      return isInUse(queries);
    } catch (RuntimeException abortedTransaction) {
      return true;
    }
  }

  /** Inserts the setting if it is missing. The command must have read it. */
  public void markInUse(String name, DecisionContext context) {
    if (context.find(Table.SETTINGS, settingId) == null) {
      context.insert(Table.SETTINGS, new SettingRow(settingId, name, context.now()));
    }
  }
}
