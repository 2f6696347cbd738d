package io.orderingengine.contract.support;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;

/** Records card payments as a webhook handler does. */
public final class TestPayments {
  private TestPayments() {}

  /** Reads the order, records a payment of its amount due, and returns the paid order. */
  public static Order payByCard(OrderingEngine engine, OrderId order, String paymentId) {
    return payByCard(engine, engine.orders().find(order).orElseThrow(), paymentId);
  }

  /** Records a payment of the order's amount due without a read, and returns the paid order. */
  public static Order payByCard(OrderingEngine engine, Order order, String paymentId) {
    return receive(engine, order.id(), paymentId, order.toPay().amount()).orElseThrow();
  }

  /** Records the total that the provider has received so far for a payment. */
  public static Outcome<Order> receive(
      OrderingEngine engine, OrderId order, String paymentId, long total) {
    return engine.payments().record(order, PaymentEvent.received(paymentId, Money.of(total)));
  }
}
