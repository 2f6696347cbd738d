package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.StoreQueries;
import org.jspecify.annotations.Nullable;

/**
 * Marks an order that looks like open work by its other columns, but needs none. Examples are an
 * order that was refunded before shipping, and a chargeback that was written off. A store can leave
 * marked orders out of its indexes, so that open work costs the same at any age of the shop.
 *
 * <p>The mark is {@code open_payments = 0} instead of null. Rows from schema version 7 have no
 * mark. A missing mark only costs time.
 */
public final class ClosedMarkEncoding {
  private static final Long MARK = 0L;

  private ClosedMarkEncoding() {}

  public static boolean isMarked(OrderRow order) {
    return MARK.equals(order.openPayments());
  }

  /** Returns the number of open payments, which is 0 for a marked order. */
  public static long openPayments(OrderRow order) {
    return NullableAmounts.zeroIfNull(order.openPayments());
  }

  /**
   * Returns whether a mark hides no work. Version 9 marked the orders that were refunded twice, so
   * {@link StoreQueries#overRefundedOrders} ignores the mark.
   */
  public static boolean mayBeMarked(OrderFacts order, boolean isWrittenOff) {
    return isClosed(order, isWrittenOff || order.funding().held() < -order.funding().settled());
  }

  /** Returns whether an order without open payments has nothing to ship or to collect. */
  private static boolean isClosed(OrderFacts order, boolean isWrittenOff) {
    return order.status() != OrderStatus.PLACED
        && shipsNothing(order)
        && (isWrittenOff || order.amountDue() == 0);
  }

  private static boolean shipsNothing(OrderFacts order) {
    return order.status() == OrderStatus.CANCELLED
        || order.goods().shippedAt() != null
        || order.goods().remainingUnits() == 0;
  }

  /** Returns {@code open_payments}: their number, the mark, or null. */
  static @Nullable Long encode(
      long openPayments, OrderFacts order, @Nullable Long outsideAmount, boolean isWrittenOff) {
    boolean looksOpen =
        outsideAmount != null
            || (order.status() == OrderStatus.PAID && order.goods().shippedAt() == null);
    return openPayments == 0 && looksOpen && isClosed(order, isWrittenOff)
        ? MARK
        : NullableAmounts.nullIfZero(openPayments);
  }
}
