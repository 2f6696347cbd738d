package io.orderingengine.examples.demos;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/** A store with a seeded bug, which alters the changes before it commits them. */
final class BuggyDemoStore extends ForwardingStore {
  private final UnaryOperator<Changes> bug;

  private BuggyDemoStore(OrderingStore delegate, UnaryOperator<Changes> bug) {
    super(delegate);
    this.bug = bug;
  }

  /** Returns a store that adds one unit back after each stock decrease, and therefore oversells. */
  static BuggyDemoStore overselling(OrderingStore delegate) {
    return new BuggyDemoStore(
        delegate,
        changes -> {
          Changes.Builder wrong = Changes.builder().add(changes);
          for (Update<ProductOptionRow> update : changes.updates(Table.PRODUCT_OPTIONS)) {
            ProductOptionRow after = update.after();
            if (after.stock() < update.before().stock()) {
              wrong.update(Table.PRODUCT_OPTIONS, after, after.plus(1, after.modifiedAt()));
            }
          }
          return wrong.build();
        });
  }

  /** Returns a store that silently drops the first commit that inserts into {@code table}. */
  static BuggyDemoStore losing(Table<?> table, OrderingStore delegate) {
    var lost = new AtomicBoolean();
    return new BuggyDemoStore(
        delegate,
        changes ->
            changes.inserts(table).isEmpty() || lost.getAndSet(true) ? changes : Changes.none());
  }

  /** Returns a store that never stores idempotency keys. */
  static BuggyDemoStore forgettingKeys(OrderingStore delegate) {
    return new BuggyDemoStore(delegate, changes -> changes.withoutInserts(Table.COMMAND_KEYS));
  }

  @Override
  public void commit(Changes changes) {
    super.commit(bug.apply(changes));
  }
}
