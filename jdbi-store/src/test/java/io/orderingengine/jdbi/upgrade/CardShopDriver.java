package io.orderingengine.jdbi.upgrade;

import java.util.List;
import javax.sql.DataSource;

/**
 * A process that sells mugs by card. No type of the engine occurs here, so that a test can drive
 * processes of several versions at once: see {@link ReleasedJarsClassLoader#start}.
 */
public interface CardShopDriver extends AutoCloseable {
  long PRICE = 1_000;

  /** Imports an old shop's tables. */
  void importFrom(DataSource oldShop);

  /** Places an order of one mug, and returns its id. */
  long place();

  /** Sells one mug from the balance. */
  void checkout();

  /** Confirms a payment, as a shop does that tracks no refunds. */
  void confirm(FakeCardProvider.Webhook payment);

  void report(FakeCardProvider.Webhook webhook);

  void refund(long order, long amount);

  void cancel(long order);

  void ship(long order);

  /** Refunds one unit of an order, and restocks it. */
  void takeBack(long order, long option);

  void adjustStock(long option, long units);

  long reserved(long option);

  /** Runs the refund job once. */
  void sendRefunds(FakeCardProvider provider);

  /** Returns whether an order's first open refund could be claimed for five minutes. */
  boolean claim(long order);

  long toPay(long order);

  /** Returns the sum of an order's open refunds. */
  long owed(long order);

  void expireOrders();

  /** Delivers the waiting events to a handler that ignores them. */
  void deliverEvents();

  List<String> reasons(long order);

  List<String> drifts();

  @Override
  void close();
}
