package io.orderingengine.simulation;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.simulation.SimulatedPaymentPages.State;
import java.util.List;
import java.util.Map;

/** Checks the final state of an {@link UnpaidOrdersSimulation} against the provider's records. */
record UnpaidOrdersChecker(
    OrderingEngine engine,
    SimulatedPaymentPages provider,
    Map<IssuedCouponId, Long> discounts,
    StringBuilder violations) {
  void check(List<OrderId> ids, long spentPoints) {
    List<Order> orders = ids.stream().map(id -> engine.orders().find(id).orElseThrow()).toList();
    List<Order> sold = orders.stream().filter(order -> order.status() == OrderStatus.PAID).toList();
    orders.forEach(this::check);
    discounts.keySet().forEach(coupon -> check(coupon, sold));
    long kept = spentPoints + ids.stream().mapToLong(this::kept).sum();
    long price = sold.stream().mapToLong(order -> order.paymentAmount().amount()).sum();
    require(kept == price, "the shop keeps " + kept + " for", price);
    provider.pages.forEach(
        (id, page) -> require(page.state != State.PAYABLE, "still payable:", id));
    engine.audit().drifts().forEach(drift -> violations.append(drift).append('\n'));
  }

  private void check(Order order) {
    long discount = discounts.getOrDefault(order.issuedCouponId(), 0L);
    long price = order.totalAmount().amount() - UnpaidOrdersSimulation.OWN_DISCOUNT - discount;
    long due = price - UnpaidOrdersSimulation.POINTS;
    require(order.paymentAmount().amount() == price, "wrong price:", order);
    require(order.status() != OrderStatus.PLACED, "never expires:", order);
    require(
        order.state() != OrderState.EXPIRED || provider.charged(order.id()) < due,
        "paid, but expired:",
        order);
    require(engine.payments().openPayments(order.id()).isEmpty(), "has open payments:", order);
  }

  private void check(IssuedCouponId coupon, List<Order> sold) {
    long orders = sold.stream().filter(order -> coupon.equals(order.issuedCouponId())).count();
    IssuedCouponStatus status = engine.coupons().findIssued(coupon).orElseThrow().status();
    require(
        orders == (status == IssuedCouponStatus.USED ? 1 : 0),
        "a coupon is " + status + " with orders:",
        orders);
  }

  private long kept(OrderId order) {
    return provider.charged(order)
        - engine.payments().pendingRefunds(order).stream()
            .mapToLong(refund -> refund.amount().amount())
            .sum();
  }

  private void require(boolean holds, String fault, Object subject) {
    if (!holds) {
      violations.append(fault).append(' ').append(subject).append('\n');
    }
  }
}
