package io.orderingengine.internal.gateway;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.CommandLookup;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.IdGenerator;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets a command decide on rows from plain queries, and discards its changes. It takes no lock and
 * no id, and listeners do not see it. Not thread-safe.
 */
final class DryRun implements Rows {
  private static final int MAX_LOOKUPS = 5;

  private final StoreQueries queries;
  private final Map<Table<?>, Map<Long, Row>> rows = new HashMap<>();

  private DryRun(RowKeys keys, StoreQueries queries) {
    this.queries = queries;
    // The order is read last: if its version is still that of the lookup, so are its other rows.
    keys.tables().stream()
        .sorted(Comparator.comparing(Table.ORDERS::equals))
        .forEach(
            table ->
                queries
                    .find(table, keys.ids(table))
                    .forEach(row -> rowsOf(table).put(row.id(), row)));
  }

  static <T> Outcome<T> of(CommandLookup<T> lookup, StoreQueries queries, Instant now) {
    return of(lookup.command(queries), keys -> new DryRun(keys, queries), queries, now);
  }

  static <T> Outcome<T> of(
      Command<T> first, Function<RowKeys, Rows> read, StoreQueries queries, Instant now) {
    Command<T> command = first;
    for (int i = 0; i < MAX_LOOKUPS; i++) {
      Decision<T> decision =
          command.decide(
              new DecisionContext(read.apply(command.keys()), now, new UnusedIds(), false));
      if (!(decision instanceof Decision.NeedsRows<T> more)) {
        return decision.outcome(query -> query.apply(queries), () -> now);
      }
      command = more.lookup().command(queries);
    }
    throw new StoreConflictException("the rows changed while they were read");
  }

  private Map<Long, Row> rowsOf(Table<?> table) {
    return rows.computeIfAbsent(table, unread -> new HashMap<>());
  }

  @Override
  public <R extends Row> @Nullable R find(Table<R> table, long id) {
    Row row = rowsOf(table).get(id);
    return row == null ? queries.find(table, id) : table.rowType().cast(row);
  }

  @Override
  public <R> @Nullable R find(UniqueKey<R> key) {
    return queries.find(key);
  }

  private static final class UnusedIds implements IdGenerator {
    /** Starts above all real ids, so that new rows sort last. */
    private long nextId = Long.MAX_VALUE / 2;

    @Override
    public long next() {
      return nextId++;
    }

    @Override
    public String key(long id) {
      return "dry-run-" + id;
    }
  }
}
