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
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A view of {@link Orders} that is restricted to one user. A command on another user's order is
 * rejected with {@link OrderNotFound}. Thread-safe.
 */
public interface UserOrders {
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
  default Map<OrderId, OrderDetails> details(Collection<OrderId> orderIds) {
    throw new UnsupportedOperationException("these orders have no details");
  }

  /**
   * Returns the order with the given id, if it exists and belongs to the user. To show an order,
   * call {@link #details(OrderId) details}.
   */
  Optional<Order> find(OrderId orderId);

  /**
   * Returns one page of the user's orders that match a query; empty if the query names another
   * user.
   */
  default Page<Order> page(OrderQuery query, PageRequest request) {
    throw new UnsupportedOperationException("these orders cannot be queried");
  }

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
   * Returns an order's {@linkplain Orders#history history} without the operators' reasons; empty
   * unless the order is the user's. It includes {@code WRITTEN_OFF}, which tells a debtor that the
   * shop has given up; you may want to hide that entry.
   */
  default List<OrderHistoryEntry> history(OrderId orderId) {
    throw new UnsupportedOperationException("these orders have no history");
  }

  /**
   * Returns an order's {@linkplain Orders#account account}, if the order exists and is the user's.
   * Its {@code writtenOff} and {@code outstanding} tell a debtor that the shop has given up; you
   * may want to show only {@code amountDue}.
   */
  default Optional<OrderAccount> account(OrderId orderId) {
    throw new UnsupportedOperationException("these orders have no accounts");
  }

  // Cancelling and changing an order

  /** Cancels an order; see {@link Orders#cancel(OrderId)}. */
  Outcome<Order> cancel(OrderId orderId);

  /**
   * {@linkplain #cancel(OrderId) Cancels} one of the user's orders before it ships. A retry with
   * the same key returns the cancelled order instead of a rejection.
   *
   * @param key identifies the request, so that a retry takes effect once; only the shop can store a
   *     note, with {@link Orders#withReason}
   */
  Outcome<Order> cancel(OrderId orderId, String key);

  /** Changes an order's metadata; see {@link Orders#changeMetadata}. */
  default Outcome<Order> changeMetadata(
      OrderId orderId, Map<String, ? extends @Nullable String> changes) {
    throw new UnsupportedOperationException("these orders have no metadata");
  }

  /** Applies or replaces the coupon of an unpaid order; see {@link Orders#applyCoupon}. */
  default Outcome<Order> applyCoupon(OrderId orderId, IssuedCouponId coupon) {
    throw new UnsupportedOperationException("these orders cannot change their coupon");
  }

  /** Claims a coupon for an unpaid order; see {@link Orders#claimCoupon}. */
  default Outcome<Order> claimCoupon(OrderId orderId, CouponId coupon) {
    throw new UnsupportedOperationException("these orders cannot claim a coupon");
  }

  /** Removes the coupon of an unpaid order; see {@link Orders#removeCoupon}. */
  default Outcome<Order> removeCoupon(OrderId orderId) {
    throw new UnsupportedOperationException("these orders cannot change their coupon");
  }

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
  default Outcome<Order> payWithCoupon(OrderId orderId, IssuedCouponId coupon, String key) {
    throw new UnsupportedOperationException("these orders cannot pay with a coupon");
  }

  /**
   * Claims a coupon and pays; see {@link Orders#payWithCoupon(OrderId, CouponId, String)}.
   *
   * @param key identifies the request, so that a retry takes effect once; only the shop can store a
   *     note, with {@link Orders#withReason}
   */
  default Outcome<Order> payWithCoupon(OrderId orderId, CouponId coupon, String key) {
    throw new UnsupportedOperationException("these orders cannot pay with a coupon");
  }

  /**
   * {@linkplain #pay(OrderId) Pays} an order from the balance without blocking; see {@link
   * Orders#checkoutAsync}. Cancelling the stage's future, or a coroutine that awaits the stage,
   * does not cancel the payment.
   */
  CompletionStage<Outcome<Order>> payAsync(OrderId orderId);

  /**
   * Pays an order from the balance {@linkplain #payAsync(OrderId) without blocking}, once for each
   * key.
   *
   * @param key identifies the request, so that a retry takes effect once; only the shop can store a
   *     note, with {@link Orders#withReason}
   */
  CompletionStage<Outcome<Order>> payAsync(OrderId orderId, String key);

  // Single parts of an order. To show an order, call details, which reads them at one moment.

  /**
   * Returns an order's {@linkplain Orders#metadata(OrderId) metadata}; empty unless the order is
   * the user's.
   */
  default Map<String, String> metadata(OrderId orderId) {
    throw new UnsupportedOperationException("these orders have no metadata");
  }

  /**
   * Returns the {@linkplain Orders#metadata(Collection) metadata of several orders}; that of
   * another user's order is empty.
   */
  default Map<OrderId, Map<String, String>> metadata(Collection<OrderId> orderIds) {
    throw new UnsupportedOperationException("these orders have no metadata");
  }

  /**
   * Returns an order's {@linkplain Orders#shipments shipments}; empty unless the order is the
   * user's.
   */
  default List<Shipment> shipments(OrderId orderId) {
    throw new UnsupportedOperationException("these orders have no shipments");
  }

  /**
   * Returns an order's {@linkplain Orders#exchanges exchanges}; empty unless the order is the
   * user's.
   */
  default List<Exchange> exchanges(OrderId orderId) {
    throw new UnsupportedOperationException("these orders have no exchanges");
  }

  /**
   * Returns an order's {@linkplain Orders#refunds refunds}; empty unless the order is the user's.
   */
  default List<ItemizedRefund> refunds(OrderId orderId) {
    throw new UnsupportedOperationException("these orders do not list refunds");
  }

  /** Returns the {@linkplain Orders#taxes tax} of those of these orders that are the user's. */
  default Map<OrderId, OrderTax> taxes(Collection<OrderId> orderIds) {
    throw new UnsupportedOperationException("these orders have no taxes");
  }

  /**
   * Returns the successor of each of these orders that was {@linkplain Checkout#replacing
   * replaced}, so that "My orders" can leave them out. Other orders, and those of other users, are
   * absent. Takes at most two round trips.
   *
   * @param orderIds at most {@link PageRequest#MAX_SIZE} ids
   */
  default Map<OrderId, OrderId> successors(Collection<OrderId> orderIds) {
    throw new UnsupportedOperationException("these orders cannot be replaced");
  }

  // Deprecated

  /**
   * Returns one page of the user's orders, ordered by creation time.
   *
   * @deprecated Use {@code page(OrderQuery.all(), request)}.
   */
  @Deprecated
  Page<Order> page(PageRequest request);
}
