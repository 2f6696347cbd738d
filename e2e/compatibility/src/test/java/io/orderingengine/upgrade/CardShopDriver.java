package io.orderingengine.upgrade;

import java.util.List;
import javax.sql.DataSource;

/**
 * Drives a shop that sells mugs paid by card. The interface uses no engine types, so that a test
 * can drive several engine versions in one JVM. See {@link Release#start}.
 */
public interface CardShopDriver extends AutoCloseable {
  long PRICE = 1_000;

  /** Imports the tables of an existing shop. */
  void importFrom(DataSource oldShop);

  /** Places an order for one mug, and returns the order's id. */
  long place();

  /** Buys one mug from the balance, and returns the id of the order. */
  long checkout(String key);

  /** Records a payment with {@code confirmPayment}, which only earlier releases have. */
  void confirm(FakeCardProvider.Webhook payment);

  void report(FakeCardProvider.Webhook webhook);

  void refund(long order, long amount);

  void cancel(long order);

  void ship(long order);

  /** Voids an order's newest shipment; needs version 7 or later. */
  void voidLastShipment(long order);

  /** Refunds one unit of an order, and restocks it. */
  void refundUnit(long order, long option);

  /** Runs the refund job once. */
  void sendRefunds(FakeCardProvider provider);

  long toPay(long order);

  /** Returns the sum of an order's pending refunds. */
  long pendingRefundAmount(long order);

  void expireOrders();

  /** Delivers the waiting events, and returns the types of those that concern the order. */
  List<String> deliverEvents(long order);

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
