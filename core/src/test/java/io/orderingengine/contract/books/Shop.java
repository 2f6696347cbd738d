package io.orderingengine.contract.books;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The calls to an engine, without the engine's types, so that the engine may be of another version.
 */
public interface Shop {
  /** What a {@link Call} does. The first five are the types of payment events. */
  enum Verb {
    RECEIVED,
    REFUNDED,
    REFUND_FAILED,
    REVERSED,
    REINSTATED,
    PAY,
    PAY_FROM_BALANCE,
    APPLY_COUPON,
    REMOVE_COUPON,
    CHANGE_DEADLINE,
    ACCEPT_UNPAID,
    SHIP,
    SHIP_PART,
    VOID_SHIPMENT,
    REFUND,
    REFUND_ITEMS,
    REFUND_SHIPPED,
    REFUND_UNSHIPPED,
    REFUND_MANUALLY,
    CANCEL,
    RETURN_UNPAID,
    RETURN_COUPON
  }

  /**
   * A command on an order. Each verb uses only some of the arguments.
   *
   * @param subject the id of an option, an issued coupon or a pending refund, or a deadline in
   *     epoch seconds
   * @param reference the id of a payment event, or the reference of a shipment
   */
  record Call(
      Verb verb,
      long order,
      long subject,
      long units,
      long amount,
      String payment,
      String reference,
      String reason) {}

  /** An item of a cart. */
  record Line(long option, long price, long units, long discount, long charge) {}

  /** An issued coupon, which deducts either an amount or a percentage. */
  record Voucher(long id, long amount, int percent) {}

  /** A cart. Without {@code payWithin}, the order is paid at checkout. */
  record Cart(
      long user,
      List<Line> lines,
      long discount,
      long fee,
      Voucher coupon,
      long points,
      Duration payWithin,
      String reason) {}

  /** A pending refund. */
  record Owed(long id, long order, String payment, long amount) {}

  /** Returns the id of a new user. */
  long register(long balance);

  /** Returns the id of a new product option. */
  long addOption(long price);

  /** Issues a new coupon. */
  Voucher issue(long user, long amount, int percent);

  /** Tops up or withdraws, and returns whether that was accepted. */
  boolean changeBalance(long user, long change);

  /** Returns the id of the new order, or 0 if it was rejected. */
  long order(Cart cart);

  /** Returns whether the call was accepted. */
  boolean run(Call call);

  /** Cancels the overdue orders. */
  void expire();

  /** Returns an order's pending refunds. */
  List<Owed> pendingRefunds(long order);

  /** Sends refunds to a provider, which returns the id of a refund, or null to refuse it. */
  void sendRefunds(Function<Owed, String> provider);
}
