package io.orderingengine;

import io.orderingengine.audit.AuditReport;
import io.orderingengine.balance.Balances;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.event.Events;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Repayments;
import io.orderingengine.payment.Payments;
import io.orderingengine.user.Users;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.function.DoubleConsumer;

/**
 * The ordering logic of one shop with one currency, on top of one store. An application creates one
 * engine, shares it among its threads, and closes it at the end. Thread-safe.
 *
 * <h2>Results</h2>
 *
 * <p>A command returns an {@link Outcome}: accepted and committed, or rejected with a reason.
 * Everything else is an exception:
 *
 * <ul>
 *   <li>{@link InvalidArgumentException}: the arguments are invalid, whatever the store contains.
 *   <li>{@link StoreException}: the store failed, and nothing was written. Its subclasses name the
 *       usual reasons.
 *   <li>{@link OutcomeUnknownException}: the command may or may not have taken effect.
 *   <li>{@link IllegalStateException}: the engine is closed.
 * </ul>
 *
 * <h2>Idempotency keys</h2>
 *
 * <p>A command that creates or adds something, or whose repetition would be rejected, can take an
 * idempotency key. A command that sets a value, such as {@code rename} or {@code ship}, is
 * idempotent and takes none. Some others take none either: the commands of {@link Payments} are
 * identified by the ids of their payments and refunds, and a repetition of {@link
 * Orders#returnUnpaid} or of a conditional command, such as {@link Catalog#compareAndSetPrice}, may
 * be rejected.
 *
 * <p>The key is the last argument: 1 to 255 characters that the caller chooses for this one call,
 * such as the id of a web request. A retry with the same key and the same arguments changes nothing
 * and returns the first result in its current state. The same key with other arguments is rejected
 * with {@link KeyReused}. Rejections are not remembered.
 *
 * <p>Checkouts, placed orders, top-ups, withdrawals, issued coupons and everything under {@link
 * Orders#forUser} use the keys of the user; all other commands use those of the shop. So {@code
 * orders().pay(id, key)} does not recognise a retry of {@code orders().forUser(user).pay(id, key)}.
 * Different commands may use the same key, except checkout and place, which both create an order.
 * Keys are kept forever, unless {@link OrderingEngineBuilder#forgetKeysAfter} is set.
 */
public interface OrderingEngine extends AutoCloseable {
  /** Returns a new builder. */
  static OrderingEngineBuilder builder() {
    return new OrderingEngineBuilder();
  }

  /** Registers and finds users. */
  Users users();

  /** Manages products, prices and stocks. */
  Catalog catalog();

  /** Creates coupons and issues them to users. */
  Coupons coupons();

  /** Manages prepaid balances. */
  Balances balances();

  /** Checks out, pays and cancels orders. */
  Orders orders();

  /** Records payments through a provider, and sends the refunds that are owed. */
  default Payments payments() {
    throw new UnsupportedOperationException("this engine has no payment ledger");
  }

  /**
   * Money that the application must return outside the engine, such as to a card.
   *
   * @throws IllegalStateException if the engine was built without {@link
   *     OrderingEngineBuilder#repayments}
   * @deprecated Use {@link #payments}.
   */
  @Deprecated
  default Repayments repayments() {
    throw new IllegalStateException("this engine has no repayments");
  }

  /**
   * Delivers events to other systems.
   *
   * @throws IllegalStateException if the engine was built without {@link
   *     OrderingEngineBuilder#events}
   */
  Events events();

  /**
   * Returns the engine's background work. Every application calls {@code maintenance().start()}, or
   * unpaid orders keep their stock; the Spring Boot starter does so itself.
   *
   * <p>An application's own implementation, such as a decorator, should override this method. The
   * default returns a new instance for each call, which {@link #close} does not stop, and whose
   * reports count refund attempts and omit the failures of handlers.
   */
  default Maintenance maintenance() {
    return new MaintenanceRunner(new LegacyMaintenanceWork(this), new MaintenanceSettings());
  }

  /**
   * Deletes idempotency keys that are at least this old, oldest first, in short transactions. A
   * retry whose key was deleted runs as a new command, so choose an age after which no retry
   * arrives. Payment references are kept.
   *
   * @param max the maximum number of keys to delete, 1 to 1,000,000
   * @return the number of deleted keys; fewer than {@code max} if no more are old enough
   * @throws UnsupportedOperationException if the calling thread has a transaction open
   * @deprecated Set {@link OrderingEngineBuilder#forgetKeysAfter}, and run the {@link
   *     #maintenance}.
   */
  @Deprecated
  int forgetKeys(Duration age, int max);

  /**
   * Checks that the stored rows are consistent: balances match their histories, stocks match their
   * adjustments and orders, coupon counts match the issued and used coupons, and orders match their
   * items, payments and refunds. Reads one snapshot of all rows in constant memory while commands
   * keep running. This can take minutes. The in-memory store blocks commits until the audit is
   * done.
   *
   * @throws UnsupportedOperationException if the calling thread has a transaction open
   */
  default AuditReport audit() {
    return audit(share -> {});
  }

  /**
   * {@link #audit()} with progress reports.
   *
   * @param progress receives the completed fraction from time to time, from 0 to 1. It must not
   *     call the engine, which could deadlock with the in-memory store
   */
  AuditReport audit(DoubleConsumer progress);

  /**
   * Stops the {@link #maintenance}, rejects new calls, waits for running ones (no longer than the
   * command timeout), and closes the store. Queued calls fail with an {@link
   * IllegalStateException}, and nothing is written for them. The engine's threads end; one that is
   * blocked delays this method by up to a few seconds more, and ends when its call returns. Closing
   * again has no effect.
   */
  @Override
  void close();
}
