package io.orderingengine.benchmarks.checkout;

import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A checkout that competes with the engine's. After a conflict it is repeated, as often as the
 * engine does it and after shorter pauses. Its key is looked up only then.
 */
abstract class RivalArm implements Arm {
  private static final int ATTEMPTS = 10;
  private static final int MAX_DOUBLINGS = 6;

  /** Far above the ids of the engine. */
  private final AtomicLong nextId = new AtomicLong(1L << 48);

  /** A refusal is repeated once too: an earlier call with the same key may be the reason for it. */
  @Override
  public final long checkout(Cart cart) throws SQLException {
    String digest = cart.digest();
    for (int attempt = 1; ; attempt++) {
      try {
        return checkout(cart, digest, attempt > 1);
      } catch (RefusedException e) {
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

  /** Orders a cart in one transaction, unless it was tried before and has succeeded. */
  abstract long checkout(Cart cart, String digest, boolean again) throws SQLException;

  /** An unused id for an order, and for its items those from there on. */
  final long newId(Cart cart) {
    return newIds(cart.lines().size());
  }

  final long newIds(int count) {
    return nextId.getAndAdd(count);
  }
}
