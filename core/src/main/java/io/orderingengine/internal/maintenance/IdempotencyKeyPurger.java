package io.orderingengine.internal.maintenance;

import io.orderingengine.internal.engine.execution.RetryPolicy;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.isolation.Suspects;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.support.WorkItem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** Deletes old idempotency keys. Thread-safe. */
public final class IdempotencyKeyPurger {
  private static final int DELETE_BATCH_SIZE = 1_000;

  private final CommandGateway gateway;
  private final OrderingStore store;
  private final RetryPolicy retry;
  private final Suspects suspects =
      new Suspects("io.orderingengine.maintenance", "cannot be deleted");

  public IdempotencyKeyPurger(CommandGateway gateway, OrderingStore store, RetryPolicy retry) {
    this.gateway = gateway;
    this.store = store;
    this.retry = retry;
  }

  /**
   * Deletes up to {@code max} keys of at least the given age, oldest first, and returns their
   * number.
   */
  public int purge(Duration age, int max, Supervisor supervisor) {

    return gateway.outsideTransaction(
        "the deletion of idempotency keys",
        () -> {
          var deleted = new AtomicInteger();
          IsolatedRun run = suspects.begin(supervisor.until(() -> deleted.get() >= max));
          purgeBefore(gateway.reader().now().minus(age), max, deleted, run);
          run.finish();

          return deleted.get();
        });
  }

  private void purgeBefore(Instant end, int max, AtomicInteger deleted, IsolatedRun run) {
    Instant begin = Instant.EPOCH;
    while (!run.isOver()) {
      Instant from = begin;
      int wanted = max - deleted.get();
      int limit = wanted + run.setAsideCount();
      List<CommandKeyRow> found = retry.run(() -> store.queries().keys(from, end, limit));
      List<CommandKeyRow> keys =
          found.stream().filter(key -> !run.isSetAside(item(key))).limit(wanted).toList();
      for (int i = 0; i < keys.size(); i += DELETE_BATCH_SIZE) {
        run.process(
            keys.subList(i, Math.min(i + DELETE_BATCH_SIZE, keys.size())),
            IdempotencyKeyPurger::item,
            some -> deleted.addAndGet(delete(some)));
      }
      if (keys.size() < wanted) {
        return;
      }
      begin = keys.get(wanted - 1).createdAt();
    }
  }

  private static WorkItem item(CommandKeyRow key) {
    return new WorkItem(
        "idempotency key", Objects.requireNonNull(Table.COMMAND_KEYS.keyOf(key)).values());
  }

  private int delete(List<CommandKeyRow> keys) {
    Changes.Builder changes = Changes.builder();
    keys.forEach(key -> changes.delete(Table.COMMAND_KEYS, key));
    Changes all = changes.build();
    retry.commit(() -> store.commit(all));
    return keys.size();
  }
}
