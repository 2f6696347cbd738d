package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives an order's changes one sequence, whatever the clocks say. Histories and reports sort an
 * order's rows by time, so each change is dated at least a microsecond after the one before it.
 *
 * <p>There is one exception, so that a test whose clock stands still can expect that clock's time.
 * Changes share the time of the checkout while their ids give their sequence: the engine that
 * placed the order makes them, and no row can record a later step under an old id.
 */
public final class ChangeSequence {
  private ChangeSequence() {}

  /** Dates the decision after the order's last change. The prefetched rows must be current. */
  public static void append(PrefetchedOrder prefetched, DecisionContext context) {
    List<Instant> changes = changes(prefetched, context);
    if (idsGiveTheSequence(prefetched, context)) {
      changes.removeIf(context.clockTime()::equals);
    }
    context.followOrder(changes);
  }

  /** Dates a change that only updates a row, and so has no id of its own. Needs no later reads. */
  public static boolean appendWithoutId(PrefetchedOrder prefetched, DecisionContext context) {
    context.followOrder(changes(prefetched, context));
    return true;
  }

  /** A duplicate payment and a refund attempt do not change the order's own time. */
  private static List<Instant> changes(PrefetchedOrder prefetched, DecisionContext context) {
    List<Instant> changes = new ArrayList<>();
    changes.add(context.get(Table.ORDERS, prefetched.rows().order().id()).modifiedAt());
    prefetched.ledger().payments().forEach(row -> changes.add(row.modifiedAt()));
    prefetched.ledger().entries().forEach(row -> changes.add(row.modifiedAt()));
    return changes;
  }

  private static boolean idsGiveTheSequence(PrefetchedOrder prefetched, DecisionContext context) {
    OrderRows rows = prefetched.rows();
    return rows.order().createdAt().equals(context.clockTime())
        && context.hasIssued(rows.payment().id())
        && prefetched.ledger().entries().isEmpty()
        && !TopUpEncoding.isTopUp(rows);
  }
}
