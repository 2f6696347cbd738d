package io.orderingengine.benchmarks.shop;

import java.sql.SQLException;
import java.time.Duration;

/**
 * The shop operations that the benchmarks measure, implemented by the engine and by each baseline.
 * A call's changes are committed when the call returns. Thread-safe.
 */
public interface ShopOperations extends AutoCloseable {
  /**
   * Places and pays an order, and returns its id. A repeated idempotency key returns the same id.
   */
  long checkout(Cart cart) throws SQLException;

  /**
   * Places an order, records its card payment in a second transaction, and returns the order's id.
   */
  default long placeAndPay(Cart cart) throws SQLException {
    throw unsupported();
  }

  /**
   * Places an order, opens its card payment and records it, in three transactions. Returns the
   * order's id.
   */
  default long placeOpenAndPay(Cart cart) throws SQLException {
    throw unsupported();
  }

  /** Reads a product with its options, without a cache. */
  default ProductView viewProduct(long product) throws SQLException {
    throw unsupported();
  }

  /** Checks a cart's prices, stock, coupon and balance, and returns the amount to pay. */
  default long quote(Cart cart) throws SQLException {
    throw unsupported();
  }

  /** Reads the page of one of the user's orders. */
  default OrderPage orderPage(long user, long order) throws SQLException {
    throw unsupported();
  }

  /** Ships a paid order in one parcel. The tracking number is also the idempotency key. */
  default void ship(long order, String trackingNumber) throws SQLException {
    throw unsupported();
  }

  /** Cancels an order that was paid from the balance, and returns the order's id. */
  default long cancel(long order) throws SQLException {
    throw unsupported();
  }

  /**
   * Runs {@link #checkout} in an application transaction, waits for {@code holdTime}, and commits.
   */
  default long checkoutInTransaction(Cart cart, Duration holdTime) throws SQLException {
    throw unsupported();
  }

  /** Issues a limited coupon to a user, and returns the id of the issued coupon. */
  default long issueCoupon(long coupon, long user) throws SQLException {
    throw unsupported();
  }

  /** Tries to order a cart, and returns whether it was rejected for lack of stock. */
  default boolean isSoldOut(Cart cart) throws SQLException {
    throw unsupported();
  }

  private UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException(
        getClass().getSimpleName()
            + " does not implement this path: use ours, jpa, or jdbc on PostgreSQL");
  }

  /** Reads the cart's prices and coupon, as a cart page does before the checkout. */
  default void viewCart(Cart cart) throws SQLException {}

  @Override
  default void close() {}
}
