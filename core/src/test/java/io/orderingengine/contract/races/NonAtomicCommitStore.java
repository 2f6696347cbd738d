package io.orderingengine.contract.races;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Seeded bug: splits a commit into two transactions. All product option updates except the first
 * are deferred to the second transaction.
 */
final class NonAtomicCommitStore extends SeededBugStore {
  private static final long DELAY_NANOS = 50_000;

  private final ThreadLocal<List<Update<ProductOptionRow>>> late =
      ThreadLocal.withInitial(List::of);

  NonAtomicCommitStore(OrderingStore store) {
    super(store);
  }

  @Override
  public void commit(Changes changes) {
    List<Update<ProductOptionRow>> stocks = changes.updates(Table.PRODUCT_OPTIONS);
    List<Update<ProductOptionRow>> rest = stocks.subList(Math.min(1, stocks.size()), stocks.size());
    late.set(rest);
    super.commit(changes);
    if (!rest.isEmpty()) {
      LockSupport.parkNanos(DELAY_NANOS);
      Changes.Builder second = Changes.builder();
      rest.forEach(one -> second.update(Table.PRODUCT_OPTIONS, one.before(), one.after()));
      store().commit(second.build());
    }
  }

  @Override
  <R extends Row> Update<R> alterUpdate(Table<R> table, Update<R> update) {
    return late.get().contains(update) ? null : update;
  }
}
