package io.orderingengine.internal.command.order;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.NotAwaitingPayment;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.NotReturned;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Rejection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operations that change or restore an order's coupon. */
record CouponOperations(OrderAggregate aggregate, OrderFacts order) {
  @Nullable Rejection applyCoupon(IssuedCouponId coupon) {
    boolean isRepeat =
        order.status() != OrderStatus.CANCELLED
            && Objects.equals(order.pricing().issuedCouponId(), coupon.value());
    return isRepeat ? null : replaceCoupon(coupon);
  }

  @Nullable Rejection removeCoupon() {
    return order.lifecycle().awaitsPayment() && order.pricing().issuedCouponId() == null
        ? null
        : replaceCoupon(null);
  }

  private @Nullable Rejection replaceCoupon(@Nullable IssuedCouponId coupon) {
    if (!order.lifecycle().awaitsPayment()) {
      return new NotAwaitingPayment(aggregate.id(), order.state());
    }
    if (aggregate.isOverdue()) {
      return new NotPayable(aggregate.id(), order.status());
    }
    aggregate.changed(OrderChangeType.COUPON_CHANGED);
    return aggregate.couponEditor().replace(coupon);
  }

  /**
   * Makes the coupon of a shipped order usable again, after all units were returned. Also removes
   * the coupon from the order. Otherwise a repeated call could release the coupon again after the
   * customer has reused it.
   */
  @Nullable Rejection returnCoupon() {
    if (order.units().shippedAt() == null || order.units().unreturnedUnits() > 0) {
      return new NotReturned(
          aggregate.id(), order.units().shippedAt(), order.units().unreturnedUnits());
    }
    if (order.pricing().issuedCouponId() != null && order.status() != OrderStatus.CANCELLED) {
      aggregate.couponEditor().restoreToCustomer();
      order.pricing().returnCoupon();
      aggregate.changed(OrderChangeType.COUPON_RETURNED);
    }
    return null;
  }
}
