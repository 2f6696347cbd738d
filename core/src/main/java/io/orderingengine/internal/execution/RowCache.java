package io.orderingengine.internal.execution;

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
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Rows that this process has read or written before, on which a command can be accepted without
 * another read. Thread-safe.
 *
 * <p>They may be outdated. But a commit checks everything that an accepted decision stands on: a
 * price that another process has changed fails its guard. So does a balance that is too low, which
 * therefore need not be known, and an idempotency key that was used. The command is then decided
 * again on fresh rows, as is one that was rejected.
 */
final class RowCache {
  private static final List<Table<? extends Row>> KEPT =
      List.of(Table.USERS, Table.COUPONS, Table.ISSUED_COUPONS, Table.PRODUCT_OPTIONS);

  /** A balance that covers every payment, and to which money can be added without overflow. */
  private static final long ENOUGH = Long.MAX_VALUE / 4;

  private final Map<Table<?>, RecentRows> tables =
      KEPT.stream().collect(Collectors.toMap(Function.identity(), table -> new RecentRows()));

  /** The rows for these keys, or null if one is not known. */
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
    boolean areKnown = true;
    for (int i = 0; i < ids.size() && areKnown; i++) {
      long id = ids.get(i);
      Row row =
          table == Table.BALANCES
              ? new BalanceRow(id, id, ENOUGH, Instant.EPOCH, Instant.EPOCH)
              : get(table, id);
      areKnown = row != null && (!(row instanceof IssuedCouponRow issued) || bring(issued, found));
      if (row != null) {
        found.add(table, table.rowType().cast(row));
      }
    }
    return areKnown;
  }

  private @Nullable Row get(Table<?> table, long id) {
    RecentRows rows = tables.get(table);
    return rows == null ? null : rows.get(id);
  }

  private boolean bring(IssuedCouponRow issued, FoundRows found) {
    if (get(Table.COUPONS, issued.couponId()) instanceof CouponRow coupon) {
      found.bring(coupon);
      return true;
    }
    return false;
  }

  /**
   * Remembers the rows of a query's result. Customers look at what they buy, and at their coupons,
   * before they order.
   */
  void addResult(@Nullable Object result) {
    if (result instanceof Optional<?> found) {
      found.ifPresent(this::addResult);
    } else if (result instanceof List<?> all) {
      all.forEach(this::addResult);
    } else if (result instanceof ProductRows product) {
      product.options().forEach(this::addResult);
    } else if (result instanceof Row row) {
      KEPT.stream()
          .filter(table -> table.rowType().isInstance(row))
          .forEach(table -> keep(table, row));
    }
  }

  /** Remembers rows that a command has read. */
  void add(RowKeys keys, Rows read) {
    for (Table<? extends Row> table : keys.tables()) {
      if (tables.containsKey(table)) {
        for (long id : keys.ids(table).toArray()) {
          Row row = read.find(table, id);
          keep(table, row);
          if (row instanceof IssuedCouponRow issued) {
            keep(Table.COUPONS, read.find(Table.COUPONS, issued.couponId()));
          }
        }
      }
    }
  }

  /** Remembers rows that were written. */
  void add(Changes committed) {
    for (Table<? extends Row> table : KEPT) {
      committed.inserts(table).forEach(row -> keep(table, row));
      committed.updates(table).forEach(update -> keep(table, update.after()));
    }
  }

  private void keep(Table<?> table, @Nullable Row row) {
    RecentRows rows = tables.get(table);
    if (row != null && rows != null) {
      rows.add(row);
    }
  }

  /**
   * Forgets all rows, because the store is in trouble. The next commands read first: a read that
   * fails is certain to have changed nothing, while the result of a commit may remain unknown.
   */
  void clear() {
    tables.values().forEach(RecentRows::clear);
  }

  /** Forgets rows that are outdated. */
  void remove(RowKeys keys) {
    for (Table<?> table : keys.tables()) {
      RecentRows rows = tables.get(table);
      if (rows != null) {
        for (long id : keys.ids(table).toArray()) {
          rows.remove(id);
        }
      }
    }
  }
}
