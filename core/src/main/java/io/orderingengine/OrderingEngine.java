package io.orderingengine;

import io.orderingengine.audit.AuditReport;
import io.orderingengine.balance.Balances;
import io.orderingengine.bulk.BulkCommand;
import io.orderingengine.bulk.BulkCommands;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.event.Events;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.Payments;
import io.orderingengine.report.Reports;
import io.orderingengine.user.Users;
import io.orderingengine.value.InvalidItem;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.DoubleConsumer;

/**
 * The ordering logic of one shop with one currency, backed by one store. Create one engine, share
 * it among all threads, and close it when the application shuts down. Thread-safe.
 *
 * <pre>{@code
 * try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
 *   User ada = engine.users().register(NewUser.named("Ada")).orElseThrow();
 *   Product mug = engine.catalog().add(NewProduct.named("Mug", Money.of(1_900), 3)).orElseThrow();
 *
 *   Checkout cart = Checkout.by(ada.id()).item(mug.onlyOption().id(), 2);
 *   Order order = engine.orders().place(cart, "cart-17").orElseThrow(); // 3,800 are due
 *
 *   // When the payment provider's webhook arrives:
 *   PaymentEvent payment = PaymentEvent.received("pi_1", Money.of(3_800));
 *   order = engine.payments().record(order.id(), payment).orElseThrow();
 * }
 * }</pre>
 *
 * <h2>Results</h2>
 *
 * <p>A command (a method that changes data) returns an {@link Outcome}: the command was either
 * accepted and committed, or rejected with a reason. All other failures are exceptions:
 *
 * <ul>
 *   <li>{@link InvalidArgumentException}: an argument is invalid, regardless of the stored data.
 *   <li>{@link StoreException}: the store failed, and nothing was written, unless the call takes
 *       several commits. Subclasses identify the common causes.
 *   <li>{@link OutcomeUnknownException}: the command may or may not have taken effect.
 *   <li>{@link IllegalStateException}: the engine is closed.
 * </ul>
 *
 * <h2>Idempotency keys</h2>
 *
 * <p>An idempotency key makes a command safe to retry. The key is the last argument: 1 to 255
 * characters that identify one call, such as the id of a web request. A retry with the same key and
 * the same arguments changes nothing. The retry returns the first call's result, such as an order,
 * including any changes made to that order since, and {@link Outcome#wasReplayed} tells it from the
 * first call. A call with the same key and different arguments is rejected with {@link KeyReused}.
 * Rejections are not stored, so a rejected command runs again when it is retried.
 *
 * <p>A command takes a key if the command creates or adds something, or if a retry without a key
 * would be rejected. These commands take no key:
 *
 * <ul>
 *   <li>Commands that set a value, such as {@code rename} or {@code ship(orderId)}. They are
 *       already idempotent. Shipping a {@code NewShipment} adds a parcel, so it requires a key.
 *   <li>The commands of {@link Payments}, except {@code collect}, {@code refundStoreCredit} and
 *       {@link Payments#settleAsStoreCredit settleAsStoreCredit}, which change a balance. The
 *       others detect retries by the stored state, such as a payment id or refund id.
 *   <li>{@link Orders#returnUnpaid} and conditional commands, such as {@link
 *       Catalog#compareAndSetPrice}. Their retries may be rejected.
 * </ul>
 *
 * <p>Each user has a separate set of keys for checking out, placing an order, topping up, paying
 * out, withdrawing, sending a transfer or issuing a coupon, and for all commands of {@link
 * Orders#forUser}. All other commands use the shop's set of keys. A key matches only within its
 * set, so {@code orders().pay(id, key)} is not a retry of {@code orders().forUser(user).pay(id,
 * key)}.
 *
 * <p>Different commands may use the same key, with two exceptions: {@code checkout} shares its keys
 * with {@code place}, and {@code pay} with {@code payWithCoupon}. Keys are kept forever unless
 * {@link OrderingEngineBuilder#forgetKeysAfter} is set.
 *
 * <p>Only the engine implements this interface, and any version may add methods.
 */
public interface OrderingEngine extends AutoCloseable {
  /** Returns a new builder. */
  static OrderingEngineBuilder builder() {
    return new OrderingEngineBuilder();
  }

  /** Returns the API for registering and finding users. */
  Users users();

  /** Returns the API for products, prices and stock. */
  Catalog catalog();

  /** Returns the API for creating coupons and issuing them to users. */
  Coupons coupons();

  /** Returns the API for prepaid balances. */
  Balances balances();

  /** Returns the API for placing, paying, shipping, cancelling and refunding orders. */
  Orders orders();

  /** Returns the API for recording provider payments and managing pending refunds. */
  Payments payments();

  /** Returns the API for the shop's totals and its open work. */
  Reports reports();

  /**
   * Runs one command for each item, many times faster than a loop of single calls.
   *
   * <pre>{@code
   * engine.inBulk(
   *     subscribers,
   *     (bulk, userId) -> bulk.issueCoupon(couponId, userId, "spring-mailing"),
   *     (userId, outcome) -> outcome.rejection().ifPresent(reason -> report(userId, reason)));
   * }</pre>
   *
   * <p>Each item has its own outcome, and a rejected item stops no other. Items that concern the
   * same row take effect in the input's sequence. If {@code command} throws an {@link
   * IllegalArgumentException}, that item is rejected with {@link InvalidItem}. So is an item whose
   * stored rows are damaged, whose order has reached its limit of payments, or whose rows the
   * database refuses, as for your own unique index. So is a repeat that could hide a line: a second
   * price for an option, a product's key, or a transfer's reference.
   *
   * <p>The job takes up to 500 items at a time from the input, and commits them together. Of
   * earlier items, it keeps only what detects a repeat. Both functions run on the calling thread,
   * and may call the engine. A long job logs its progress every ten seconds. Listeners see it as
   * one command, of the kind {@code bulk}.
   *
   * <p>The job is not atomic. Any other exception ends it, also one from your functions, and items
   * that were not reported yet may have been committed. An interrupt ends the job between two
   * commits, with a {@link java.util.concurrent.CancellationException}. Run the same input again to
   * finish the job. In your own transaction, all items take effect when it commits, and their rows
   * stay locked until then.
   *
   * @param items the input, which is read once
   * @param command returns an item's command; for commands with another type of result, run another
   *     job
   * @param onOutcome receives each item with its outcome, after its commit and in the input's
   *     sequence. Count these calls to show the progress
   */
  <I, T> void inBulk(
      Iterable<? extends I> items,
      BiFunction<BulkCommands, I, BulkCommand<T>> command,
      BiConsumer<I, Outcome<T>> onOutcome);

  /**
   * Returns the API of the transactional outbox, which delivers events to other systems.
   *
   * @throws IllegalStateException if the shop's {@linkplain OrderingEngineBuilder#events events}
   *     are off
   */
  Events events();

  /** Returns the engine's background tasks, which start by themselves. */
  Maintenance maintenance();

  /**
   * Checks that the stored data is consistent: balances match their histories, stock matches its
   * adjustments and orders, coupon counts match the issued and used coupons, and orders match their
   * items, payments and refunds.
   *
   * <p>The audit cannot check a value that is stored only once, such as a price or the amount of a
   * failed refund. If units were written off after a stock count, it checks only that the shortage
   * is within its possible range.
   *
   * <p>The audit reads all rows from one snapshot. It uses a constant amount of memory, but can
   * take minutes. Commands keep running meanwhile, except on the in-memory store, which blocks
   * commits until the audit ends. On MySQL and MariaDB, a concurrent table rebuild can restart the
   * audit and its progress, up to four times.
   *
   * @throws UnsupportedOperationException if the calling thread has a transaction open
   */
  default AuditReport audit() {
    return audit(share -> {});
  }

  /**
   * Runs an {@link #audit()} and reports its progress.
   *
   * @param progress periodically receives the completed fraction, from 0 to 1. The callback must
   *     not call the engine, because that could deadlock with the in-memory store
   */
  AuditReport audit(DoubleConsumer progress);

  /**
   * Closes the engine. Stops {@link #maintenance}, refuses new calls, waits up to the command
   * timeout for running calls, and closes the store. Queued calls fail with an {@link
   * IllegalStateException} and write nothing. Closing a closed engine has no effect.
   *
   * <p>Closing also stops the engine's threads. If a thread is blocked, closing waits up to a few
   * more seconds and then returns. That thread terminates as soon as it is unblocked.
   */
  @Override
  void close();
}
