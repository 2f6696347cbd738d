package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.ShopOperations;
import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The base class of the JDBC and JPA baselines. It retries a checkout after a conflict, as many
 * times as the engine does, but with a shorter backoff. The idempotency key is looked up only on a
 * retry.
 */
abstract class RetryingBaseline implements ShopOperations {
  private static final int ATTEMPTS = 10;
  private static final int MAX_DOUBLINGS = 6;

  /** The next row id. It starts far above the engine's ids to avoid collisions. */
  private final AtomicLong nextId = new AtomicLong(1L << 48);

  /**
   * Runs a checkout, and retries it after a conflict. A rejected checkout is retried once too,
   * because it might repeat a request that has already succeeded. Only a retry looks up the
   * idempotency key and finds the existing order.
   */
  @Override
  public final long checkout(Cart cart) throws SQLException {
    String digest = cart.digest();
    for (int attempt = 1; ; attempt++) {
      try {
        return checkout(cart, digest, attempt > 1);
      } catch (BusinessRuleException e) {
        if (attempt > 1) {
          throw e;
        }
      } catch (SQLException | PersistenceException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
        long longest = TimeUnit.MILLISECONDS.toNanos(1) << Math.min(attempt - 1, MAX_DOUBLINGS);
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(longest));
      }
    }
  }

  /**
   * Runs one checkout attempt in one transaction. If {@code isRetry} is set and the idempotency key
   * is already stored, returns the existing order's id.
   */
  abstract long checkout(Cart cart, String digest, boolean isRetry) throws SQLException;

  /**
   * Reserves one id per cart line, and returns the first id. Each order item uses one of these ids,
   * and the order itself reuses the first.
   */
  final long newId(Cart cart) {
    return newIds(cart.lines().size());
  }

  final long newIds(int count) {
    return nextId.getAndAdd(count);
  }
}
