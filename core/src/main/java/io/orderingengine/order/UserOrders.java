package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The orders of one user. Orders of other users are rejected with {@link OrderNotFound}. The
 * commands work like those of {@link Orders}. Thread-safe.
 */
public interface UserOrders {
  /** Pays a placed order from the user's balance; see {@link Orders#pay(OrderId)}. */
  Outcome<Order> pay(OrderId orderId);

  /** {@link #pay(OrderId)} under an idempotency key. */
  Outcome<Order> pay(OrderId orderId, String key);

  /** {@link #pay(OrderId)} without blocking the caller; see {@link Orders#checkoutAsync}. */
  CompletionStage<Outcome<Order>> payAsync(OrderId orderId);

  /** {@link #payAsync(OrderId)} under an idempotency key. */
  CompletionStage<Outcome<Order>> payAsync(OrderId orderId, String key);

  /** Sets which part the balance pays; see {@link Orders#payFromBalance}. */
  Outcome<Order> payFromBalance(OrderId orderId, Money amount);

  /** Cancels an order; see {@link Orders#cancel(OrderId)}. */
  Outcome<Order> cancel(OrderId orderId);

  /** {@link #cancel(OrderId)} under an idempotency key. */
  Outcome<Order> cancel(OrderId orderId, String key);

  /** The order with this id. */
  Optional<Order> find(OrderId orderId);

  /**
   * The order that was checked out or placed under this idempotency key. An empty result does not
   * prove that a checkout has failed, because its commit may still be under way: to find out,
   * repeat the checkout with the same key.
   */
  Optional<Order> findByKey(String key);

  /**
   * Returns one page of the orders, ordered by creation time.
   *
   * @deprecated Use {@code orders().page(OrderQuery.all().ofUser(userId), request)}.
   */
  @Deprecated
  Page<Order> page(PageRequest request);
}
