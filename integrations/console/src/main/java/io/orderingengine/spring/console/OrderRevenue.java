package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import java.util.List;

/** One order's share of the sales report, over all days. It follows the rules of {@link Totals}. */
record OrderRevenue(Money sales, Money refunds, Money chargebacks, Money net) {
  /** The version of an order that was only placed, paid and shipped. */
  private static final long PLAIN_VERSION = 3;

  static OrderRevenue of(OrderingEngine engine, Order order) {
    Money held = order.heldFromBalance().plus(order.heldFromProviders());
    if (order.status() == OrderStatus.PAID
        && held.equals(order.paymentAmount())
        && order.version() <= PLAIN_VERSION) {
      return new OrderRevenue(held, Money.ZERO, Money.ZERO, held);
    }
    return of(order.paymentAmount(), engine.orders().history(order.id()));
  }

  private static OrderRevenue of(Money paymentAmount, List<OrderHistoryEntry> history) {
    long price = paymentAmount.amount();
    long refunds = 0;
    long chargebacks = 0;
    long fromBalance = 0;
    long fromProviders = 0;
    long net = 0;
    boolean isPaid = false;
    for (OrderHistoryEntry entry : history) {
      isPaid |= entry.type() == OrderHistoryType.PAID;
      price -= !isPaid && entry.type() == OrderHistoryType.REFUNDED ? entry.amount().amount() : 0;
      fromBalance += entry.balanceChange().amount();
      fromProviders += entry.providerChange().amount();
      long before = net;
      net = isPaid ? fromBalance + fromProviders : Math.min(0, fromProviders);
      switch (entry.type()) {
        case CHARGED_BACK -> chargebacks += entry.amount().amount();
        case REINSTATED -> chargebacks -= entry.amount().amount();
        case REFUNDED,
            REFUND_SENT,
            REFUND_PAID_MANUALLY,
            REFUND_FAILED,
            CANCELLED,
            EXPIRED,
            UNEXPLAINED ->
            refunds += before - net;
        default -> {}
      }
    }
    return new OrderRevenue(
        Money.of(isPaid ? price : 0), Money.of(refunds), Money.of(chargebacks), Money.of(net));
  }

  Money recovered() {
    return net.minus(sales).plus(refunds).plus(chargebacks);
  }
}
