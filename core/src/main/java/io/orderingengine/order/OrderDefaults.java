package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Derives the components of an {@link Order} that stored JSON can lack. The engine itself always
 * passes every component.
 */
final class OrderDefaults {
  private OrderDefaults() {}

  static Money refunded(List<OrderItem> items, Money otherRefunds, Money payment) {
    Money ofUnits = items.stream().map(OrderItem::refundedAmount).reduce(Money.ZERO, Money::plus);
    return otherRefunds.compareTo(payment.minus(ofUnits)) > 0
        ? payment
        : ofUnits.plus(otherRefunds);
  }

  static boolean isRefunded(List<OrderItem> items, Money refunded, Money payment) {
    return items.stream().allMatch(item -> item.refunded() >= item.quantity())
        || (payment.isPositive() && refunded.equals(payment));
  }

  static OrderState state(
      OrderStatus status,
      @Nullable Instant expiresAt,
      @Nullable Instant shippedAt,
      Money toPay,
      boolean isRefunded) {
    if (status == OrderStatus.CANCELLED) {
      return OrderState.CANCELLED;
    }
    if (status == OrderStatus.PLACED) {
      OrderState unshipped =
          expiresAt == null && !isRefunded
              ? OrderState.AWAITING_SHIPMENT
              : OrderState.AWAITING_PAYMENT;
      return shippedAt == null ? unshipped : OrderState.SHIPPED_UNPAID;
    }
    if (toPay.isPositive() || isRefunded) {
      return toPay.isPositive() ? OrderState.PAYMENT_REVERSED : OrderState.REFUNDED;
    }
    return shippedAt == null ? OrderState.AWAITING_SHIPMENT : OrderState.SHIPPED;
  }
}
