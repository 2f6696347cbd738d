package io.orderingengine.internal;

import io.orderingengine.internal.execution.Retry;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Deletes old idempotency keys. Thread-safe. */
public record IdempotencyKeys(CommandGateway gateway, OrderingStore store, Retry retry) {
  private static final int READ_AT_ONCE = 50_000;
  private static final int DELETED_AT_ONCE = 1_000;

  /**
   * Deletes up to {@code max} keys of at least the given age, oldest first, and returns their
   * number.
   */
  public int forget(Duration age, int max) {
    return gateway.outside(
        "the deletion of idempotency keys", () -> forgetBefore(gateway.now().minus(age), max));
  }

  private int forgetBefore(Instant end, int max) {
    int sum = 0;
    Instant begin = Instant.EPOCH;
    List<CommandKeyRow> found;
    do {
      Instant from = begin;
      int limit = Math.min(READ_AT_ONCE, max - sum);
      found = retry.run(() -> store.queries().keys(from, end, limit));
      for (int i = 0; i < found.size(); i += DELETED_AT_ONCE) {
        delete(found.subList(i, Math.min(i + DELETED_AT_ONCE, found.size())));
      }
      sum += found.size();
      begin = found.isEmpty() ? end : found.get(found.size() - 1).createdAt();
    } while (found.size() == READ_AT_ONCE && sum < max);
    return sum;
  }

  private void delete(List<CommandKeyRow> keys) {
    Changes.Builder changes = Changes.builder();
    keys.forEach(key -> changes.delete(Table.COMMAND_KEYS, key));
    Changes all = changes.build();
    retry.commit(() -> store.commit(all));
  }
}
