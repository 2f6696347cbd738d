package io.orderingengine.jdbi.rows;

import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CustomerLimitRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which inserts skip their foreign key checks on InnoDB.
 *
 * <p>InnoDB's check locks the referenced row at the insert. That is harmless if the commit has
 * already written that row. Otherwise the lock breaks the {@link LockOrder}, and different
 * customers deadlock. So an insert skips its checks if it references a row that its commit does not
 * write, other than a user.
 *
 * <p>That is safe only for the references below. Their command has read the row, or an option or
 * order that names it, and the engine never deletes such rows. The other rows that these inserts
 * reference are written by the commit, or referenced by its order. {@code ReferenceLocksTest} fails
 * if any other foreign key locks a row out of order.
 */
final class UnlockedReferences {
  private static final List<Reference<?>> REFERENCES =
      List.of(
          // the first option of a shared limit, which the cart need not contain
          new Reference<>(
              Table.CUSTOMER_LIMITS, CustomerLimitRow::productDetailId, Table.PRODUCT_OPTIONS),
          // the option of all top-ups, which has no stock to change
          new Reference<>(Table.ORDER_ITEMS, OrderItemRow::productDetailId, Table.PRODUCT_OPTIONS),
          // the coupon that an order redeemed when it was placed
          new Reference<>(
              Table.BALANCE_HISTORIES, BalanceHistoryRow::issuedCouponId, Table.ISSUED_COUPONS));

  private UnlockedReferences() {}

  private record Reference<R>(
      Table<R> child, Function<R, @Nullable Long> parentId, Table<? extends Row> parent) {
    boolean isUnlockedIn(Changes changes) {
      Set<Long> ids = new HashSet<>();
      for (R row : changes.inserts(child)) {
        Long id = parentId.apply(row);
        if (id != null) {
          ids.add(id);
        }
      }
      if (!ids.isEmpty()) {
        changes.inserts(parent).forEach(row -> ids.remove(row.id()));
        changes.updates(parent).forEach(update -> ids.remove(update.before().id()));
      }
      return !ids.isEmpty();
    }
  }

  /** Returns whether the commit's insert into a table references a row that it has not locked. */
  static boolean existIn(Table<?> table, Changes changes) {
    for (Reference<?> reference : REFERENCES) {
      if (reference.child == table && reference.isUnlockedIn(changes)) {
        return true;
      }
    }
    return false;
  }
}
