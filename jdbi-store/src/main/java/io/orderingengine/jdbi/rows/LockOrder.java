package io.orderingengine.jdbi.rows;

import io.orderingengine.spi.Table;
import java.util.Comparator;

/**
 * The order of row locks, which docs/integrations/transactions.md#lock-order summarizes. Options
 * come late, because many buyers want the same one. Storing metadata locks the user, so that no
 * erasure misses the metadata. The rest of this comment concerns MySQL and MariaDB.
 *
 * <p>Metadata takes a shared lock on the user, as does the foreign key of a new order, issued
 * coupon or purchase limit counter. The engine's own transactions insert orders first, so that a
 * popular option is locked only briefly, and thus lock the user before the options. A joined
 * command locks the user last, unless it claims a coupon for an existing order. The second request
 * of a double click then waits before it locks the user, so the first can still change the user.
 *
 * <p>The Javadoc of {@code HostConnection} lists the requests that can still deadlock.
 *
 * <p>No other foreign key takes a lock that the commit lacks; see {@link UnlockedReferences}.
 *
 * <p>Joined commands insert idempotency keys and counters after all updates, and lock a missing key
 * last, because that takes a gap lock. A shop's first refund of a fee or reduction inserts a
 * setting, as do its first incoming units, and its first provider payment without a refund handler.
 * Such concurrent first calls can deadlock if the first transaction rolls back.
 */
final class LockOrder {
  /** The order of both writes and locking reads in the application's transactions on InnoDB. */
  static final Comparator<Table<?>> USER_LAST =
      Comparator.comparingInt(table -> table == Table.USERS ? Integer.MAX_VALUE : table.ordinal());

  private LockOrder() {}
}
