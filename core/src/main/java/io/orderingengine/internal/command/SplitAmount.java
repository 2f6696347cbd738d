package io.orderingengine.internal.command;

import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import java.math.BigInteger;

/**
 * Money of an order, split by where it was paid. Refunds return the outside part first and then the
 * balance's part, or both in proportion. This is one running total, so refunds of any kind and in
 * any order add up to what was paid.
 *
 * @param outside the part that was paid outside the engine
 * @param balance the part that was paid from the balance
 */
public record SplitAmount(long outside, long balance) {
  /** What has gone back with the refunds so far. */
  public static SplitAmount soFar(OrderRows order) {
    long amount = refunded(order);
    SplitAmount paid = paid(order);
    long outside = order.order().isShared() ? share(amount, paid) : Math.min(amount, paid.outside);
    return new SplitAmount(outside, amount - outside);
  }

  /** All that was paid. */
  public static SplitAmount paid(OrderRows rows) {
    OrderRow order = rows.order();
    long balance = order.fromBalance();
    if (order.status() == OrderStatus.PLACED) {
      return new SplitAmount(0, balance);
    }
    return rows.payment().reference() == null
        ? new SplitAmount(0, order.paymentAmount())
        : new SplitAmount(order.paymentAmount() - balance, balance);
  }

  /**
   * Returns the sum of all refunds, with and without units. It is capped at the payment, and then
   * reduced by the amount that the shop has kept.
   */
  static long refunded(OrderRows rows) {
    Long kept = rows.order().keptAmount();
    long payment = rows.order().paymentAmount();
    long others = rows.order().otherRefunds() == null ? 0 : rows.order().otherRefunds();
    return others + Math.min(payment - others, ofUnits(rows)) - (kept == null ? 0 : kept);
  }

  /**
   * Returns the refunds less the worth of the returned units: negative if the shop has kept more
   * than it has refunded without units.
   */
  static long withoutUnits(OrderRows rows) {
    Long others = rows.order().otherRefunds();
    return rows.order().keptAmount() != null
        ? refunded(rows) - ofUnits(rows)
        : others == null ? 0 : others;
  }

  private static long ofUnits(OrderRows rows) {
    long sum = 0;
    for (OrderItemRow item : rows.items()) {
      sum += item.refundFor(item.refunded());
    }
    return sum;
  }

  /** The status of the payment of a paid order. */
  public static PaymentStatus status(OrderRows rows) {
    long units = rows.items().stream().mapToLong(OrderItemRow::quantity).sum();
    long returned = rows.items().stream().mapToLong(OrderItemRow::refunded).sum();
    boolean refundsMoney = rows.order().otherRefunds() != null;
    if (returned == 0 && !refundsMoney) {
      return PaymentStatus.PAID;
    }
    return (returned == units || refundsMoney) && refunded(rows) == rows.order().paymentAmount()
        ? PaymentStatus.REFUNDED
        : PaymentStatus.PARTLY_REFUNDED;
  }

  private static long share(long amount, SplitAmount paid) {
    return paid.sum() == 0
        ? 0
        : BigInteger.valueOf(amount)
            .multiply(BigInteger.valueOf(paid.outside))
            .divide(BigInteger.valueOf(paid.sum()))
            .longValueExact();
  }

  SplitAmount minus(SplitAmount other) {
    return new SplitAmount(outside - other.outside, balance - other.balance);
  }

  long sum() {
    return outside + balance;
  }
}
