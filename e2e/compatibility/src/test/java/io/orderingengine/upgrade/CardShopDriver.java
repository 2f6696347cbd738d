package io.orderingengine.upgrade;

import java.util.List;
import javax.sql.DataSource;

/**
 * Drives a shop that sells mugs paid by card. The interface uses no engine types, so that a test
 * can drive several engine versions in one JVM. See {@link ReleasedJarsClassLoader#start}.
 */
public interface CardShopDriver extends AutoCloseable {
  long PRICE = 1_000;

  /** Imports the tables of an existing shop. */
  void importFrom(DataSource oldShop);

  /** Places an order for one mug, and returns the order's id. */
  long place();

  /** Buys one mug, paid from the user's balance. */
  void checkout();

  /** Records a payment with {@code confirmPayment}, like a shop that does not track refunds. */
  void confirm(FakeCardProvider.Webhook payment);

  void report(FakeCardProvider.Webhook webhook);

  void refund(long order, long amount);

  void cancel(long order);

  void ship(long order);

  /** Voids an order's newest shipment; needs version 7 or later. */
  void voidLastShipment(long order);

  /** Refunds one unit of an order, and restocks it. */
  void refundUnit(long order, long option);

  void adjustStock(long option, long units);

  long reserved(long option);

  /** Runs the refund job once. */
  void sendRefunds(FakeCardProvider provider);

  /**
   * Tries to claim an order's next pending refund for five minutes, and returns whether it
   * succeeded.
   */
  boolean claim(long order);

  long toPay(long order);

  /** Returns the sum of an order's pending refunds. */
  long pendingRefundAmount(long order);

  void expireOrders();

  /** Delivers the pending events to a handler that ignores them. */
  void deliverEvents();

  List<String> reasons(long order);

  List<String> drifts();

  @Override
  void close();

  /** Returns the entries of an order's history as text. Needs schema version 7. */
  List<String> history(long order);

  /**
   * Replaces an order's only unit with a manual refund, a top-up and a new order. Needs version 8.
   */
  default void exchangeThroughBalance(long order, long replacement) {
    throw new UnsupportedOperationException("needs the Payments API");
  }
}
