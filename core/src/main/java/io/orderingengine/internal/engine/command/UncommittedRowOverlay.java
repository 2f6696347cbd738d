package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A view of rows that includes the uncommitted changes of earlier commands in the same commit.
 * Inserted rows can be found only by unique key, because no other command can have their ids yet.
 * Settings are the exception, because their ids are constants. Not thread-safe.
 */
public final class UncommittedRowOverlay implements Rows {
  private final Rows read;
  private final Changes.Builder merged = Changes.builder();
  private final Map<UniqueKey<?>, Object> byNewKey = new HashMap<>();
  private final Map<Long, SettingRow> newSettings = new HashMap<>(0);

  public UncommittedRowOverlay(Rows read) {
    this.read = read;
  }

  /** Returns all applied changes, merged. */
  public Changes changes() {
    return merged.build();
  }

  public void apply(Changes changes) {
    merged.add(changes);
    changes.inserted().forEach(table -> add(table, changes));
    changes.inserts(Table.SETTINGS).forEach(setting -> newSettings.put(setting.id(), setting));
    changes.updated().forEach(table -> addReplacedKeys(table, changes));
  }

  private <R extends Row> void addReplacedKeys(Table<R> table, Changes changes) {
    for (Changes.Update<R> update : changes.updates(table)) {
      UniqueKey<R> key = table.keyOf(update.after());
      if (key != null && !key.equals(table.keyOf(update.before()))) {
        byNewKey.put(key, update.after());
      }
    }
  }

  private <R> void add(Table<R> table, Changes changes) {
    for (R row : changes.inserts(table)) {
      UniqueKey<R> key = table.keyOf(row);
      if (key != null) {
        byNewKey.put(key, row);
      }
    }
  }

  @Override
  public <R extends Row> @Nullable R find(Table<R> table, long id) {
    if (table == Table.SETTINGS && newSettings.containsKey(id)) {
      return table.rowType().cast(newSettings.get(id));
    }
    R updated = merged.updated(table, id);
    return updated == null ? read.find(table, id) : updated;
  }

  @Override
  public <R> @Nullable R find(UniqueKey<R> key) {
    Object fresh = byNewKey.get(key);
    R row = fresh == null ? read.find(key) : key.table().rowType().cast(fresh);
    R updated = row instanceof Row known ? merged.updated(key.table(), known.id()) : null;
    if (updated == null) {
      return row;
    }
    return key.equals(key.table().keyOf(updated))
        ? updated
        : null; // the update cleared or replaced the row's unique key
  }
}
