package io.orderingengine.contract.books;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * A facade for an engine. Its signatures use none of the engine's types, so that tests can drive an
 * older release in another class loader.
 */
public interface ShopFacade {
  /**
   * The operation of a {@link Call}. The first five constants each record a payment event of that
   * type.
   */
  enum Operation {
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
    RETURN_COUPON,
    RETURN_ALL_UNPAID,
    WAIVE,
    WAIVE_PART,
    WRITE_OFF,
    COLLECT,
    COLLECT_PART
  }

  /**
   * A command on an order. Each operation uses only some of the arguments.
   *
   * @param subject the id of an option, an issued coupon or a pending refund, or a deadline in
   *     epoch seconds
   * @param reference the id of a payment event, or the reference of a shipment
   */
  record Call(
      Operation verb,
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

  /** A cart. If {@code payWithin} is null, the order is paid at checkout. */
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
  record OwedRefund(long id, long order, String payment, long amount) {}

  /** Registers a user and returns the user's id. */
  long register(long balance);

  /** Adds a product option and returns its id. */
  long addOption(long price);

  /** Creates a coupon and issues it to the user. */
  Voucher issue(long user, long amount, int percent);

  /** Tops up or withdraws from a balance, and returns whether the call was accepted. */
  boolean changeBalance(long user, long change);

  /** Places an order and returns its id, or 0 if the order was rejected. */
  long order(Cart cart);

  /** Executes a call and returns whether it was accepted. */
  boolean run(Call call);

  /** Cancels the overdue orders. */
  void expire();

  /** Returns an order's pending refunds. */
  List<OwedRefund> pendingRefunds(long order);

  /**
   * Sends the pending refunds to {@code provider}. The provider returns a refund id, or null to
   * refuse the refund.
   */
  void sendRefunds(Function<OwedRefund, String> provider);
}
