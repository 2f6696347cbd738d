package io.orderingengine.benchmarks.checkout;

import java.sql.SQLException;
import java.time.Duration;

/** One way to write a shop. When a call returns, its changes are committed. Thread-safe. */
interface Arm extends AutoCloseable {
  /** Places and pays an order, and returns its id; the same one for the same key. */
  long checkout(Cart cart) throws SQLException;

  /** Places an order, records its card payment in a second transaction, and returns its id. */
  default long placeAndPay(Cart cart) throws SQLException {
    throw unsupported();
  }

  /** Cancels an order that the balance has paid, and returns its id. */
  default long cancel(long order) throws SQLException {
    throw unsupported();
  }

  /** Runs {@link #checkout} inside a {@link HostTransaction} that then works for this long. */
  default long checkoutInTransaction(Cart cart, Duration hostWork) throws SQLException {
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

  /** Shows a customer the cart before the order: what the SKUs cost, and the coupon. */
  default void show(Cart cart) throws SQLException {}

  @Override
  default void close() {}
}
