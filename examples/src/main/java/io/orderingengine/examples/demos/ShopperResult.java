package io.orderingengine.examples.demos;

import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outcomes and timings of one shopper in the flash sale.
 *
 * @param order the order after any payment or cancellation, or the checkout's rejection
 * @param begin the {@link System#nanoTime} value just before the checkout
 * @param latency the duration of the checkout, in nanoseconds
 * @param end the {@link System#nanoTime} value after the shopper's last call
 */
record ShopperResult(
    UserId shopper,
    Outcome<IssuedCoupon> coupon,
    Outcome<Order> order,
    long begin,
    long latency,
    long end) {
  Optional<Order> acceptedOrder() {
    return order.fold(Optional::of, rejection -> Optional.empty());
  }

  Stream<Rejection> rejections() {
    return Stream.of(coupon, order).flatMap(outcome -> outcome.rejection().stream());
  }
}
