package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.internal.engine.command.CachedRows;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.FoundRows;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cache of rows that this process has read or written, so that a command can be accepted without
 * reading from the store. Thread-safe.
 *
 * <p>Cached rows may be stale. That is safe because a commit checks everything that an accepted
 * decision depends on. For example, the commit fails if another process has changed a price, if the
 * balance is too low, or if the idempotency key was already used. Balances and keys therefore need
 * no caching. If the commit fails or the command is rejected, the command is decided again on fresh
 * rows.
 */
final class RowCache implements CachedRows {
  private static final List<Table<? extends Row>> CACHED_TABLES =
      List.of(Table.USERS, Table.COUPONS, Table.ISSUED_COUPONS, Table.PRODUCT_OPTIONS);

  /**
   * The balance that is assumed for every user: large enough for any payment, and small enough that
   * credits cannot overflow.
   */
  private static final long ASSUMED_BALANCE = Long.MAX_VALUE / 4;

  /** A result takes up to 30 kB. All results are evicted when this number is reached. */
  private static final int MAX_RESULTS = 200;

  private final Map<Table<?>, BoundedRowMap> tables =
      CACHED_TABLES.stream()
          .collect(Collectors.toMap(Function.identity(), table -> new BoundedRowMap()));

  private final Map<Long, Result> results = new ConcurrentHashMap<>();

  @Override
  public <R extends Row> @Nullable R find(Table<R> table, long id) {
    return table.rowType().cast(get(table, id));
  }

  @Override
  public <R extends Result> @Nullable R result(Class<R> type, long id) {
    Result result = results.get(id);
    return type.isInstance(result) ? type.cast(result) : null;
  }

  /** Returns the cached rows for {@code keys}, or null if any row is missing. */
  @Nullable Rows find(RowKeys keys) {
    var found = new FoundRows(keys);
    return keys.tables().stream().anyMatch(tables::containsKey)
            && keys.uniqueKeys().stream().allMatch(key -> key.table() == Table.COMMAND_KEYS)
            && keys.tables().stream().allMatch(table -> add(table, keys, found))
        ? found
        : null;
  }

  private <R extends Row> boolean add(Table<R> table, RowKeys keys, FoundRows found) {
    RowIds ids = keys.ids(table);
    boolean allCached = true;
    for (int i = 0; i < ids.size() && allCached; i++) {
      long id = ids.get(i);
      Row row =
          table == Table.BALANCES
              ? new BalanceRow(id, id, ASSUMED_BALANCE, Instant.EPOCH, Instant.EPOCH)
              : get(table, id);
      allCached =
          row != null
              && (!(row instanceof IssuedCouponRow issued) || addParentCoupon(issued, found));
      if (row != null) {
        found.add(table, table.rowType().cast(row));
      }
    }
    return allCached;
  }

  private @Nullable Row get(Table<?> table, long id) {
    BoundedRowMap rows = tables.get(table);
    return rows == null ? null : rows.get(id);
  }

  private boolean addParentCoupon(IssuedCouponRow issued, FoundRows found) {
    if (get(Table.COUPONS, issued.couponId()) instanceof CouponRow coupon) {
      found.bring(coupon);
      return true;
    }
    return false;
  }

  /**
   * Caches the rows in a query's result, because customers usually view products and coupons before
   * they order.
   */
  void addResult(@Nullable Object result) {
    if (result instanceof Optional<?> found) {
      found.ifPresent(this::addResult);
    } else if (result instanceof List<?> all) {
      all.forEach(this::addResult);
    } else if (result instanceof ProductRows product) {
      product.options().forEach(this::addResult);
    } else if (result instanceof Result whole) {
      if (results.size() >= MAX_RESULTS) {
        results.clear();
      }
      results.put(whole.subjectId(), whole.cached());
    } else if (result instanceof Row row) {
      CACHED_TABLES.stream()
          .filter(table -> table.rowType().isInstance(row))
          .forEach(table -> put(table, row));
    }
  }

  /** Caches the rows that a command has read. */
  void add(RowKeys keys, Rows read) {
    for (Table<? extends Row> table : keys.tables()) {
      if (tables.containsKey(table)) {
        for (long id : keys.ids(table).toArray()) {
          Row row = read.find(table, id);
          put(table, row);
          if (row instanceof IssuedCouponRow issued) {
            put(Table.COUPONS, read.find(Table.COUPONS, issued.couponId()));
          }
        }
      }
    }
  }

  /** Caches the rows that a commit has inserted or updated. */
  void add(Changes committed) {
    for (Table<? extends Row> table : CACHED_TABLES) {
      committed.inserts(table).forEach(row -> put(table, row));
      committed.updates(table).forEach(update -> put(table, update.after()));
    }
  }

  private void put(Table<?> table, @Nullable Row row) {
    BoundedRowMap rows = tables.get(table);
    if (row != null && rows != null) {
      rows.add(row);
    }
  }

  /**
   * Empties the cache after a store failure, so that the next commands begin with a read instead of
   * a commit. If the store is still down, a failed read is harmless, whereas a failed commit can
   * leave the command's outcome unknown.
   */
  void clear() {
    tables.values().forEach(BoundedRowMap::clear);
  }

  /** Evicts the given rows. */
  void remove(RowKeys keys) {
    for (Table<?> table : keys.tables()) {
      BoundedRowMap rows = tables.get(table);
      if (rows != null) {
        for (long id : keys.ids(table).toArray()) {
          rows.remove(id);
        }
      }
    }
  }
}
