package io.orderingengine.internal.command.order;

import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;

/** Names the rows that operations need besides the order's own. */
final class OrderKeys {
  private OrderKeys() {}

  static void addBalanceKey(OrderRows order, RowKeys.Builder keys) {
    keys.row(Table.BALANCES, order.order().userId());
  }

  static void addCouponKey(OrderRows order, RowKeys.Builder keys) {
    Long coupon = order.order().issuedCouponId();
    if (coupon != null) {
      keys.row(Table.ISSUED_COUPONS, coupon);
    }
  }

  /** Adds the coupon's key only for an unpaid order, which a refund can cancel. */
  static void addRefundKeys(OrderRows order, RowKeys.Builder keys) {
    addBalanceKey(order, keys);
    if (order.order().status() == OrderStatus.PLACED) {
      addCouponKey(order, keys);
    }
  }

  static void addRepricingKeys(OrderRows order, RowKeys.Builder keys) {
    addBalanceKey(order, keys);
    addCouponKey(order, keys);
  }

  static void addCancellationKeys(OrderRows order, RowKeys.Builder keys) {
    addBalanceKey(order, keys);
    addCouponKey(order, keys);
    ItemReturns.addKeys(order.items(), keys);
  }
}
