package io.orderingengine.examples.shop.payment;

import io.orderingengine.order.Order;
import java.util.Optional;

/**
 * A provider with a payment page of its own. Besides this interface, a provider needs a webhook, a
 * {@code PaymentCloser} bean and a {@code RefundHandler} bean; the Stripe module has all three.
 */
public interface PaymentProvider {
  /**
   * Returns the URL at which the customer pays the amount due, after recording it as an open
   * payment. A repeated call returns the same page.
   *
   * @param orderPage the URL to which the provider sends the customer back
   * @return an empty optional if nothing is due, or if the customer has finished the page
   * @throws PaymentUnavailableException if the provider cannot be used now
   */
  Optional<String> paymentPage(Order order, String orderPage);
}
