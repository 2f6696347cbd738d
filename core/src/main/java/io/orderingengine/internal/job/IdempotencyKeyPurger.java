package io.orderingengine.internal.job;

import io.orderingengine.internal.execution.RetryPolicy;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Deletes old idempotency keys. Thread-safe. */
public record IdempotencyKeyPurger(CommandGateway gateway, OrderingStore store, RetryPolicy retry) {
  private static final int READ_BATCH_SIZE = 50_000;
  private static final int DELETE_BATCH_SIZE = 1_000;

  /**
   * Deletes up to {@code max} keys of at least the given age, oldest first, and returns their
   * number.
   */
  public int purge(Duration age, int max) {
    return gateway.outsideTransaction(
        "the deletion of idempotency keys", () -> purgeBefore(gateway.now().minus(age), max));
  }

  private int purgeBefore(Instant end, int max) {
    int sum = 0;
    Instant begin = Instant.EPOCH;
    List<CommandKeyRow> found;
    do {
      Instant from = begin;
      int limit = Math.min(READ_BATCH_SIZE, max - sum);
      found = retry.run(() -> store.queries().keys(from, end, limit));
      for (int i = 0; i < found.size(); i += DELETE_BATCH_SIZE) {
        delete(found.subList(i, Math.min(i + DELETE_BATCH_SIZE, found.size())));
      }
      sum += found.size();
      begin = found.isEmpty() ? end : found.get(found.size() - 1).createdAt();
    } while (found.size() == READ_BATCH_SIZE && sum < max);
    return sum;
  }

  private void delete(List<CommandKeyRow> keys) {
    Changes.Builder changes = Changes.builder();
    keys.forEach(key -> changes.delete(Table.COMMAND_KEYS, key));
    Changes all = changes.build();
    retry.commit(() -> store.commit(all));
  }
}
