package io.orderingengine.engine;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import java.util.concurrent.atomic.AtomicInteger;

/** A store decorator that enables group commit and counts the commits. */
final class GroupCommitStore extends ForwardingStore {
  private final Grouping grouping;
  private final AtomicInteger commits = new AtomicInteger();

  GroupCommitStore(OrderingStore store, Grouping grouping) {
    super(store);
    this.grouping = grouping;
  }

  int commits() {
    return commits.get();
  }

  @Override
  public Grouping grouping() {
    return grouping;
  }

  @Override
  public void commit(Changes changes) {
    commits.incrementAndGet();
    super.commit(changes);
  }
}
