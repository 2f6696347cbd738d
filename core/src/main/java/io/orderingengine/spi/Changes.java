package io.orderingengine.spi;

import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The inserts, updates and deletes of one commit, written atomically. Immutable. */
public final class Changes {
  private static final Changes NONE = builder().build();

  private final ChangeListsByTable inserts;
  private final ChangeListsByTable updates;
  private final ChangeListsByTable deletes;
  private final OptionalLong unusedSettingId;

  private Changes(
      ChangeListsByTable inserts,
      ChangeListsByTable updates,
      ChangeListsByTable deletes,
      OptionalLong unusedSettingId) {
    this.unusedSettingId = unusedSettingId;
    this.inserts = inserts;
    this.updates = updates;
    this.deletes = deletes;
  }

  /**
   * An update of one row: {@code before} is the row that was read, and {@code after} is the row to
   * write. The commit fails if a concurrent change conflicts with the update. The {@link
   * Column.Kind} of each column defines this check, called the guard. The guard applies even if
   * {@code before} equals {@code after}.
   */
  public record Update<R extends Row>(R before, R after) {}

  /** Returns a new builder. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns an empty set of changes. */
  public static Changes none() {
    return NONE;
  }

  /** Returns whether there is nothing to write. */
  public boolean isEmpty() {
    return inserts.isEmpty() && updates.isEmpty() && deletes.isEmpty();
  }

  /** Returns the tables that have {@link #inserts}, parent tables before their child tables. */
  public List<Table<?>> inserted() {
    return inserts.tables();
  }

  /** Returns the tables that have {@link #updates}, parent tables before their child tables. */
  public List<Table<? extends Row>> updated() {
    return updates.tables();
  }

  /** Returns the tables that have {@link #deletes}, parent tables before their child tables. */
  public List<Table<?>> deleted() {
    return deletes.tables();
  }

  /** Returns a copy with one more row to insert. */
  public <R> Changes with(Table<R> table, R row) {
    return new Changes(inserts.with(table, row), updates, deletes, unusedSettingId);
  }

  /** Returns these changes without the inserts into {@code table}. */
  public Changes withoutInserts(Table<?> table) {
    return inserts.get(table).isEmpty()
        ? this
        : new Changes(inserts.without(table), updates, deletes, unusedSettingId);
  }

  /** Returns a copy with an {@link #unusedSettingId}. */
  public Changes withUnusedSettingId(long id) {
    return new Changes(inserts, updates, deletes, OptionalLong.of(id));
  }

  /**
   * Returns an id that no {@link SettingRow} may have, or the commit fails like a failed guard. The
   * check needs no lock, and a {@linkplain OrderingStore#joined joined} store never gets one. A
   * wrapper that builds new changes must pass it on.
   */
  public OptionalLong unusedSettingId() {
    return unusedSettingId;
  }

  /**
   * Returns the rows to insert into a table. The commit fails if an id or a unique key is already
   * taken.
   */
  public <R> List<R> inserts(Table<R> table) {
    return inserts.get(table);
  }

  /** Returns the updates of a table, one per row, in ascending id order. */
  public <R extends Row> List<Update<R>> updates(Table<R> table) {
    return updates.get(table);
  }

  /**
   * Returns the rows to delete from a table. Deletes have no guard: they succeed even if a row has
   * changed or no longer exists.
   */
  public <R> List<R> deletes(Table<R> table) {
    return deletes.get(table);
  }

  /** A builder of {@link Changes} that merges updates of the same row. Not thread-safe. */
  public static final class Builder {
    private final ChangeListsByTable inserts = new ChangeListsByTable();
    private final ChangeListsByTable updates = new ChangeListsByTable();
    private final ChangeListsByTable deletes = new ChangeListsByTable();
    private OptionalLong unusedSettingId = OptionalLong.empty();

    private Builder() {}

    /** Adds a row to insert. */
    public <R> Builder insert(Table<R> table, R row) {
      inserts.getMutable(table).append(row);
      return this;
    }

    /**
     * Adds an update.
     *
     * @throws IllegalStateException if the update conflicts with an earlier update of the same row
     */
    public <R extends Row> Builder update(Table<R> table, R before, R after) {
      TableChangeList<Update<R>> all = updates.getMutable(table);
      int index = indexOf(all, before.id());
      if (index < 0) {
        all.insert(-index - 1, new Update<>(before, after));
        return this;
      }
      Update<R> earlier = all.get(index);
      R both = table.updated(earlier.after(), before, after);
      if (both == null) {
        throw new IllegalStateException(after + " contradicts " + earlier);
      }
      all.replace(index, new Update<>(earlier.before(), both));
      return this;
    }

    /** Adds a row to delete. The table must be one of {@link Table#SHRINKING}. */
    public <R> Builder delete(Table<R> table, R row) {
      if (!Table.SHRINKING.contains(table)) {
        throw new IllegalArgumentException("rows of " + table + " cannot be deleted");
      }
      deletes.getMutable(table).append(row);
      return this;
    }

    /**
     * Adds all of {@code changes}. Their updates apply after the updates already in this builder.
     */
    public Builder add(Changes changes) {
      if (changes.unusedSettingId.isPresent()) {
        unusedSettingId = changes.unusedSettingId;
      }
      changes.inserted().forEach(table -> insertAll(table, changes));
      changes.updated().forEach(table -> updateAll(table, changes));
      changes.deleted().forEach(table -> deleteAll(table, changes));
      return this;
    }

    private <R> void insertAll(Table<R> table, Changes changes) {
      changes.inserts(table).forEach(row -> insert(table, row));
    }

    private <R extends Row> void updateAll(Table<R> table, Changes changes) {
      changes.updates(table).forEach(update -> update(table, update.before(), update.after()));
    }

    private <R> void deleteAll(Table<R> table, Changes changes) {
      changes.deletes(table).forEach(row -> delete(table, row));
    }

    /**
     * Returns the state of a row after all updates in this builder, or null if the builder has no
     * update for the row.
     */
    public <R> @Nullable R updated(Table<R> table, long id) {
      List<Update<?>> all = updates.get(table);
      int index = indexOf(all, id);
      return index < 0 ? null : table.rowType().cast(all.get(index).after());
    }

    private static int indexOf(List<? extends Update<?>> ascending, long id) {
      int low = 0;
      int high = ascending.size() - 1;
      while (low <= high) {
        int middle = (low + high) >>> 1;
        int order = Long.compare(ascending.get(middle).after().id(), id);
        if (order == 0) {
          return middle;
        }
        low = order < 0 ? middle + 1 : low;
        high = order < 0 ? high : middle - 1;
      }
      return -low - 1;
    }

    /** Returns the changes added so far. */
    public Changes build() {
      return new Changes(
          inserts.snapshot(), updates.snapshot(), deletes.snapshot(), unusedSettingId);
    }
  }
}
