package io.orderingengine.explorer;

import io.orderingengine.exception.StoreException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import io.orderingengine.spi.UniqueKey;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A store that was written for an earlier schema version. It throws for newer tables, and drops the
 * values of newer columns. Its queries have the default implementations wherever those can work.
 */
final class FixedTablesStore extends ForwardingStore {
  private static final Set<String> COLUMNS_OF_VERSION_7 =
      Set.of(
          "own_discount",
          "open_payments",
          "shipped",
          "returned",
          "returned_amount",
          "refund.units",
          "count_version",
          "shelf_units");

  final int version;

  /** Runs before each query. A test makes it throw, to simulate an outage. */
  Consumer<List<Object>> beforeQuery = arguments -> {};

  /**
   * Whether the store forwards {@code presenceOf}, and so declares tables that it does not know.
   */
  boolean forwardsPresence;

  /** If set, implements {@code presenceOf}, and unknown tables cause a {@link StoreException}. */
  Function<Table<?>, TablePresence> presence;

  FixedTablesStore(int version) {
    super(InMemoryStore.create());
    this.version = version;
  }

  private void requireKnown(Object argument) {
    Object named = argument instanceof UniqueKey<?> key ? key.table() : argument;
    Table<?> newest =
        switch (version) {
          case 6 -> Table.ORDER_REASONS;
          case 7 -> Table.ORDER_CHANGES;
          case 8 -> Table.WRITE_OFFS;
          case 9 -> Table.COUPON_CLAIMS;
          case 10 -> Table.ORDER_METADATA;
          case 11 -> Table.REFUND_ITEMS;
          default -> Table.ORDER_ITEM_TAXES;
        };
    if (named instanceof Table<?> table
        && table != Table.COMMAND_KEYS
        && table.ordinal() > newest.ordinal()) {
      String message = "unknown table " + table;
      throw presence == null ? new IllegalArgumentException(message) : new StoreException(message);
    }
  }

  @Override
  public Rows read(RowKeys keys) {
    keys.tables().forEach(this::requireKnown);
    keys.uniqueKeys().forEach(this::requireKnown);
    return super.read(keys);
  }

  @Override
  public void commit(Changes changes) {
    Changes.Builder stored = Changes.builder();
    Table.ALL.forEach(table -> copyInsertsAndDeletes(table, changes, stored));
    changes.updated().forEach(table -> copyUpdates(table, changes, stored));
    super.commit(stored.build());
  }

  private <R> void copyInsertsAndDeletes(Table<R> table, Changes changes, Changes.Builder stored) {
    changes.inserts(table).forEach(row -> stored.insert(table, known(table, row)));
    changes.deletes(table).forEach(row -> stored.delete(table, row));
  }

  private <R extends Row> void copyUpdates(
      Table<R> table, Changes changes, Changes.Builder stored) {
    for (Changes.Update<R> update : changes.updates(table)) {
      stored.update(table, known(table, update.before()), known(table, update.after()));
    }
  }

  private <R> R known(Table<R> table, R row) {
    requireKnown(table);
    return table.row(
        table.columns().stream()
            .map(column -> isNewer(table, column.name()) ? null : column.get(row))
            .toArray());
  }

  private boolean isNewer(Table<?> table, String column) {
    return version == 6
        && (COLUMNS_OF_VERSION_7.contains(column)
            || COLUMNS_OF_VERSION_7.contains(table + "." + column));
  }

  @Override
  public StoreQueries queries() {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (presence != null && method.getName().equals("presenceOf")) {
            return presence.apply((Table<?>) arguments[0]);
          }
          if (forwardsPresence && method.getName().equals("presenceOf")) {
            return method.invoke(super.queries(), arguments);
          }
          beforeQuery.accept(Arrays.asList(arguments));
          Arrays.stream(arguments).forEach(this::requireKnown);
          return method.isDefault() && !method.getName().equals("dueRepayments")
              ? InvocationHandler.invokeDefault(proxy, method, arguments)
              : method.invoke(super.queries(), arguments);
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
