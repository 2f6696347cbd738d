package com.example.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Receives the card provider's payment webhooks. */
@RestController
@Transactional
public class WebhookController {
  private final OrderingEngine engine;

  WebhookController(OrderingEngine engine) {
    this.engine = engine;
  }

  @PostMapping("/orders/{order}/payments")
  public Order paid(
      @PathVariable OrderId order, @RequestParam String reference, @RequestParam long amount) {
    PaymentEvent received = PaymentEvent.received(reference, Money.of(amount));
    return engine.payments().record(order, received).orElseThrow();
  }
}
