package io.orderingengine.upgrade;

import java.util.List;

/**
 * Drives a shop that sells mugs paid by card. The interface uses no engine types, so that a test
 * can drive several engine versions in one JVM. See {@link Release#start}.
 */
public interface CardShopDriver extends AutoCloseable {
  long PRICE = 1_000;

  /** Places an order for one mug, and returns the order's id. */
  long place();

  /** Buys one mug from the balance, and returns the id of the order. */
  long checkout(String key);

  void report(FakeCardProvider.Webhook webhook);

  void refund(long order, long amount);

  void cancel(long order);

  void ship(long order);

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

  /** Returns the entries of an order's history as text. */
  List<String> history(long order);
}
