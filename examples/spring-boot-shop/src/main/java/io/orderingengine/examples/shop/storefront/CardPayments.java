package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.shop.payment.PaymentProvider;
import io.orderingengine.order.Order;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** Asks the payment provider about an unpaid order, during a request. */
@Component
final class CardPayments {
  private final OrderingEngine engine;
  private final PaymentProvider provider;

  CardPayments(OrderingEngine engine, PaymentProvider provider) {
    this.engine = engine;
    this.provider = provider;
  }

  /** Returns the provider's payment page, or empty if the customer has nothing to pay. */
  Optional<String> page(Order order) {
    if (!MyOrders.mayPay(order)) {
      return Optional.empty();
    }
    var shop = ServletUriComponentsBuilder.fromCurrentContextPath();
    return provider.paymentPage(order, shop.path("/store/orders/" + order.id()).toUriString());
  }

  /**
   * Returns whether the customer has finished the payment page, although the money has not arrived,
   * as with a bank debit. Only the provider can tell, because she may never return from that page.
   */
  boolean isUnderWay(Order order) {
    return MyOrders.mayPay(order)
        && !engine.payments().openPayments(order.id()).isEmpty()
        && page(order).isEmpty();
  }
}
