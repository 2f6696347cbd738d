package io.orderingengine.contract.races;

import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;

/**
 * A store that reads a command's idempotency key separately from the command's other rows, and runs
 * a hook between the two reads. Reading the key last is correct; reading it first is a seeded bug.
 */
final class SplitReadStore extends SeededBugStore {
  private final boolean keyFirst;
  private final Runnable between;

  SplitReadStore(OrderingStore store, boolean keyFirst, Runnable between) {
    super(store);
    this.keyFirst = keyFirst;
    this.between = between;
  }

  /**
   * Returns a grouping with two commit threads and one command per group, so that two commands can
   * always read concurrently.
   */
  @Override
  public Grouping grouping() {
    return Grouping.of(2, 1);
  }

  private static boolean isCommandKey(UniqueKey<?> key) {
    return key.table() == Table.COMMAND_KEYS;
  }

  @Override
  public Rows read(RowKeys keys) {
    if (keys.uniqueKeys().stream().noneMatch(SplitReadStore::isCommandKey)) {
      return store().read(keys);
    }
    Rows first = store().read(keyFirst ? commandKeys(keys) : others(keys));
    between.run();
    Rows second = store().read(keyFirst ? others(keys) : commandKeys(keys));
    return keyFirst ? joined(first, second) : joined(second, first);
  }

  private static RowKeys commandKeys(RowKeys keys) {
    RowKeys.Builder part = RowKeys.builder();
    keys.uniqueKeys().stream().filter(SplitReadStore::isCommandKey).forEach(part::row);
    return part.build();
  }

  private static RowKeys others(RowKeys keys) {
    RowKeys.Builder part = RowKeys.builder();
    Table.WITH_ID.forEach(table -> part.rows(table, keys.ids(table)));
    keys.uniqueKeys().stream().filter(key -> !isCommandKey(key)).forEach(part::row);
    return part.build();
  }

  private static Rows joined(Rows commandKeys, Rows others) {
    return new Rows() {
      @Override
      public <R extends Row> R find(Table<R> table, long id) {
        return others.find(table, id);
      }

      @Override
      public <R> R find(UniqueKey<R> key) {
        return (isCommandKey(key) ? commandKeys : others).find(key);
      }
    };
  }
}
