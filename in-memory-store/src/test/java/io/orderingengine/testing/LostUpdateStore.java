package io.orderingengine.testing;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A store with a seeded lost-update bug: a checkout overwrites the stock with a value computed from
 * a stale read. The first two buyers wait for each other between read and write, to force the bug.
 */
final class LostUpdateStore extends ForwardingStore {
  private final CountDownLatch twoHaveRead = new CountDownLatch(2);

  LostUpdateStore(OrderingStore store) {
    super(store);
  }

  @Override
  public void commit(Changes changes) {
    if (!changes.updates(Table.PRODUCT_OPTIONS).isEmpty()) {
      awaitSecondBuyer();
    }
    synchronized (this) {
      Changes.Builder planted = Changes.builder().add(changes);
      changes.updates(Table.PRODUCT_OPTIONS).forEach(update -> putBack(update, planted));
      super.commit(planted.build());
    }
  }

  /**
   * Simulates the lost update by adding back the units that other buyers have bought since the
   * stock was read.
   */
  private void putBack(Update<ProductOptionRow> update, Changes.Builder planted) {
    ProductOptionRow after = update.after();
    long taken =
        update.before().stock() - queries().find(Table.PRODUCT_OPTIONS, after.id()).stock();
    planted.update(
        Table.PRODUCT_OPTIONS, after, after.plus(Math.max(0, taken), after.modifiedAt()));
  }

  private void awaitSecondBuyer() {
    try {
      twoHaveRead.countDown();
      twoHaveRead.await(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
