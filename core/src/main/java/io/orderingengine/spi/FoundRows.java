package io.orderingengine.spi;

import io.orderingengine.support.Truncate;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A mutable implementation of {@link Rows}. A store fills it with the results of a read. Not
 * thread-safe.
 */
public final class FoundRows implements Rows {
  private final RowKeys keys;
  private final @Nullable Object[] @Nullable [] byId = new @Nullable Object[Table.ALL.size()][];
  private final Map<Long, CouponRow> broughtCoupons = new HashMap<>(0);
  private final Map<UniqueKey<?>, Object> byKey = new HashMap<>(0);

  /** Creates an empty result that accepts only rows requested by {@code keys}. */
  public FoundRows(RowKeys keys) {
    this.keys = keys;
  }

  /** Adds a row that was requested by id. */
  public <R extends Row> void add(Table<R> table, R row) {
    RowIds named = keys.ids(table);
    @Nullable Object[] found = byId[table.ordinal()];
    if (found == null) {
      found = new @Nullable Object[named.size()];
      byId[table.ordinal()] = found;
    }
    found[named.indexOf(row.id())] = row;
  }

  /**
   * Adds a coupon that was requested implicitly: a request for an issued coupon also includes the
   * parent coupon.
   */
  public void bring(CouponRow coupon) {
    broughtCoupons.put(coupon.id(), coupon);
  }

  /** Adds a row that was requested by unique key. */
  public <R> void add(UniqueKey<R> key, R row) {
    byKey.put(key, row);
  }

  @Override
  public <R extends Row> @Nullable R find(Table<R> table, long id) {
    int index = keys.ids(table).indexOf(id);
    if (index < 0 && table == Table.COUPONS && broughtCoupons.containsKey(id)) {
      return table.rowType().cast(broughtCoupons.get(id));
    }
    requireNamed(index >= 0, table, id);
    @Nullable Object[] found = byId[table.ordinal()];
    return found == null ? null : table.rowType().cast(found[index]);
  }

  @Override
  public <R> @Nullable R find(UniqueKey<R> key) {
    Object found = byKey.get(key);
    requireNamed(found != null || keys.uniqueKeys().contains(key), key.table(), key.values());
    return key.table().rowType().cast(found);
  }

  private static void requireNamed(boolean named, Table<?> table, Object key) {
    if (!named) {
      throw new IllegalStateException(
          "the row was not named in the command's keys(): " + table + " " + Truncate.value(key));
    }
  }
}
