package io.orderingengine.jdbi.rows;

import io.orderingengine.spi.Table;
import java.util.Comparator;

/** The order of row locks, which docs/reference/lock-order.md explains. */
final class LockOrder {
  /** The order of both writes and locking reads in the application's transactions on InnoDB. */
  static final Comparator<Table<?>> USER_LAST =
      Comparator.comparingInt(table -> table == Table.USERS ? Integer.MAX_VALUE : table.ordinal());

  private LockOrder() {}
}
