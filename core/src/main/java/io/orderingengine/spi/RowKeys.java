package io.orderingengine.spi;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The keys of all rows that a command reads. A request for an issued coupon implicitly includes its
 * parent coupon. Immutable.
 */
public final class RowKeys {
  private final RowIds[] ids;
  private final Set<UniqueKey<?>> uniqueKeys;
  private final List<Table<? extends Row>> tables = new ArrayList<>();

  private RowKeys(RowIds[] ids, Set<UniqueKey<?>> uniqueKeys) {
    this.ids = ids;
    this.uniqueKeys = uniqueKeys;
    for (Table<? extends Row> table : Table.WITH_ID) {
      if (!ids[table.ordinal()].isEmpty()) {
        tables.add(table);
      }
    }
  }

  /** Returns a new builder. */
  public static Builder builder() {
    return new Builder(Builder.NO_IDS, Set.of());
  }

  /** Returns a copy with one more unique key. */
  public RowKeys with(UniqueKey<?> key) {
    Builder more = new Builder(ids, uniqueKeys).row(key);
    return new RowKeys(ids, more.uniqueKeys);
  }

  /** Returns the union of all keys. */
  public static RowKeys union(Collection<RowKeys> all) {
    Builder union = builder();
    all.stream()
        .flatMap(keys -> keys.tables.stream())
        .distinct()
        .forEach(table -> union.rows(table, RowIds.union(all, keys -> keys.ids(table))));
    Set<UniqueKey<?>> uniqueKeys = new LinkedHashSet<>();
    all.forEach(keys -> uniqueKeys.addAll(keys.uniqueKeys));
    return new RowKeys(union.ids, uniqueKeys);
  }

  /**
   * Returns the tables from which rows are requested by id, parent tables before their child
   * tables.
   */
  public List<Table<? extends Row>> tables() {
    return Collections.unmodifiableList(tables);
  }

  /** Returns the requested ids of a table. */
  public RowIds ids(Table<?> table) {
    return ids[table.ordinal()];
  }

  /** Returns the requested unique keys. */
  public Set<UniqueKey<?>> uniqueKeys() {
    return uniqueKeys;
  }

  /** Returns the number of requested ids and unique keys. */
  public int size() {
    int size = uniqueKeys.size();
    for (Table<?> table : tables) {
      size += ids(table).size();
    }
    return size;
  }

  /** A builder of {@link RowKeys} that ignores duplicates. Not thread-safe. */
  public static final class Builder {
    private static final RowIds[] NO_IDS = noIds();

    private final RowIds[] ids;
    private Set<UniqueKey<?>> uniqueKeys;

    /**
     * Whether {@code uniqueKeys} is private to this builder, so that it can be modified without
     * copying.
     */
    private boolean ownsUniqueKeys;

    private Builder(RowIds[] ids, Set<UniqueKey<?>> uniqueKeys) {
      this.ids = ids.clone();
      this.uniqueKeys = uniqueKeys;
    }

    private static RowIds[] noIds() {
      RowIds[] none = new RowIds[Table.ALL.size()];
      Arrays.fill(none, RowIds.none());
      return none;
    }

    /** Adds rows by their ids. */
    public Builder rows(Table<? extends Row> table, RowIds more) {
      ids[table.ordinal()] = ids[table.ordinal()].and(more);
      return this;
    }

    /** Adds a row by its id. */
    public Builder row(Table<? extends Row> table, long id) {
      return rows(table, RowIds.of(id));
    }

    /** Adds a row by its unique key. */
    public Builder row(UniqueKey<?> key) {
      if (uniqueKeys.isEmpty()) {
        uniqueKeys = Set.of(key);
      } else {
        uniqueKeys = ownsUniqueKeys ? uniqueKeys : new LinkedHashSet<>(uniqueKeys);
        ownsUniqueKeys = true;
        uniqueKeys.add(key);
      }
      return this;
    }

    /** Returns the keys added so far. */
    public RowKeys build() {
      ownsUniqueKeys = false;
      return new RowKeys(ids, uniqueKeys);
    }
  }
}
