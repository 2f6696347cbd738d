package io.orderingengine.internal.order;

import io.orderingengine.internal.catalog.PurchaseLimits;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import java.util.List;

/** Names the rows that operations need besides the order's own. */
final class OrderKeys {
  private OrderKeys() {}

  static void addNone(OrderRows order, RowKeys.Builder keys) {}

  /**
   * Adds the keys of the options and the purchase limits that change when these items come back.
   */
  static void addStockKeys(List<OrderItemRow> items, RowKeys.Builder keys) {
    keys.rows(Table.PRODUCT_OPTIONS, RowIds.of(items, OrderItemRow::productDetailId));
    PurchaseLimits.addKeys(items, keys);
  }

  static RowKeys.Builder addStockKeys(
      OrderRows order, List<ReturnedItem> returned, RowKeys.Builder keys) {
    RowIds options = RowIds.of(returned, item -> item.optionId().value());
    addStockKeys(
        order.items().stream()
            .filter(item -> options.indexOf(item.productDetailId()) >= 0)
            .toList(),
        keys);
    return keys;
  }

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
    addStockKeys(order.items(), keys);
  }
}
