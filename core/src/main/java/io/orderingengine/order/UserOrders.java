package io.orderingengine.order;

import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A view of {@link Orders} that is restricted to one user. A command on another user's order is
 * rejected with {@link OrderNotFound}. No result has the name of a {@linkplain Orders#hold hold}.
 * Thread-safe.
 *
 * <p>Only the engine implements this interface, and any version may add methods.
 */
public interface UserOrders {
  /**
   * The number of changes, by anybody, after which the user can only pay an order in full or cancel
   * it. Any other command that would change it is rejected with {@link TooManyChanges}. The limit
   * keeps one customer from slowing down the shop's reports, which read every change.
   */
  int MAX_CHANGES = 500;

  // Reading orders

  /**
   * Returns an order's {@linkplain Orders#details(OrderId) details} without the shop's reasons, if
   * the order is the user's.
   */
  default Optional<OrderDetails> details(OrderId orderId) {
    return Optional.ofNullable(details(List.of(Require.present("orderId", orderId))).get(orderId));
  }

  /**
   * Returns the {@linkplain Orders#details(Collection) details} of those of these orders that are
   * the user's.
   */
  Map<OrderId, OrderDetails> details(Collection<OrderId> orderIds);

  /**
   * Returns the order with the given id, if it exists and belongs to the user. To show an order,
   * call {@link #details(OrderId) details}.
   */
  Optional<Order> find(OrderId orderId);

  /**
   * Returns one page of the user's orders that match a query; empty if the query names another
   * user.
   */
  Page<Order> page(OrderQuery query, PageRequest request);

  /**
   * Returns the order that was checked out or placed with this idempotency key. An empty result
   * does not prove that the checkout failed, because its commit may still be in progress. To get a
   * definite result, retry the checkout with the same key.
   *
   * <p>If PostgreSQL has synchronous standbys, waits until they have the order, and throws {@link
   * io.orderingengine.exception.OutcomeUnknownException} if that wait fails.
   *
   * @param key the key that was passed to {@code checkout} or {@code place}
   */
  Optional<Order> findByKey(String key);

  /**
   * Returns an order's {@linkplain Orders#history history} without the operators' reasons and
   * without write-offs; empty unless the order is the user's.
   */
  List<OrderHistoryEntry> history(OrderId orderId);

  /**
   * Returns an order's {@linkplain Orders#account account}, if the order exists and is the user's.
   * It is calculated as if nothing was written off.
   */
  Optional<OrderAccount> account(OrderId orderId);

  // Cancelling and changing an order

  /**
   * Cancels an order; see {@link Orders#cancel(OrderId)}. An order whose units were all refunded is
   * rejected with {@link NotCancellable}, because only the shop may refund what it chose to keep.
   */
  Outcome<Order> cancel(OrderId orderId);

  /**
   * {@linkplain #cancel(OrderId) Cancels} one of the user's orders before it ships. A retry with
   * the same key returns the cancelled order instead of a rejection.
   *
   * @param key identifies the request, so that a retry takes effect once; only the shop can store a
   *     note, with {@link Orders#withReason}
   */
  Outcome<Order> cancel(OrderId orderId, String key);

  /**
   * Changes an order's metadata; see {@link Orders#changeMetadata}. Once everything has shipped,
   * the user can only add keys: changing or removing a value is rejected with {@link
   * AlreadyShipped}.
   */
  Outcome<Order> changeMetadata(OrderId orderId, Map<String, ? extends @Nullable String> changes);

  /** Applies or replaces the coupon of an unpaid order; see {@link Orders#applyCoupon}. */
  Outcome<Order> applyCoupon(OrderId orderId, IssuedCouponId coupon);

  /** Claims a coupon for an unpaid order; see {@link Orders#claimCoupon}. */
  Outcome<Order> claimCoupon(OrderId orderId, CouponId coupon);

  /** Removes the coupon of an unpaid order; see {@link Orders#removeCoupon}. */
  Outcome<Order> removeCoupon(OrderId orderId);

  // Paying from the balance

  /** Pays a placed order from the user's balance; see {@link Orders#pay(OrderId)}. */
  Outcome<Order> pay(OrderId orderId);

  /**
   * {@linkplain #pay(OrderId) Pays} one of the user's orders from the balance, once for each key.
   *
   * @param key identifies the request, so that a retry takes effect once; only the shop can store a
   *     note, with {@link Orders#withReason}
   */
  Outcome<Order> pay(OrderId orderId, String key);

  /** Sets how much of an order is paid from the balance; see {@link Orders#payFromBalance}. */
  Outcome<Order> payFromBalance(OrderId orderId, Money amount);

  /**
   * Applies a coupon and pays; see {@link Orders#payWithCoupon(OrderId, IssuedCouponId, String)}.
   *
   * @param key identifies the request, so that a retry takes effect once; only the shop can store a
   *     note, with {@link Orders#withReason}
   */
  Outcome<Order> payWithCoupon(OrderId orderId, IssuedCouponId coupon, String key);

  /**
   * Claims a coupon and pays; see {@link Orders#payWithCoupon(OrderId, CouponId, String)}.
   *
   * @param key identifies the request, so that a retry takes effect once; only the shop can store a
   *     note, with {@link Orders#withReason}
   */
  Outcome<Order> payWithCoupon(OrderId orderId, CouponId coupon, String key);

  // Single parts of an order. To show an order, call details, which reads them at one moment.

  /**
   * Returns an order's {@linkplain Orders#metadata(OrderId) metadata}; empty unless the order is
   * the user's.
   */
  Map<String, String> metadata(OrderId orderId);

  /**
   * Returns the {@linkplain Orders#metadata(Collection) metadata of several orders}; that of
   * another user's order is empty.
   */
  Map<OrderId, Map<String, String>> metadata(Collection<OrderId> orderIds);

  /**
   * Returns the successor of each of these orders that was {@linkplain Checkout#replacing
   * replaced}, so that "My orders" can leave them out. Other orders, and those of other users, are
   * absent. Takes at most two round trips.
   *
   * @param orderIds at most {@link PageRequest#MAX_SIZE} ids
   */
  Map<OrderId, OrderId> successors(Collection<OrderId> orderIds);
}
