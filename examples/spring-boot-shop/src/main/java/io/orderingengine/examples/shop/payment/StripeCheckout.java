package io.orderingengine.examples.shop.payment;

import com.stripe.exception.StripeException;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.stripe.StripePayments;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Pays by Stripe Checkout. The module records webhooks, closes payments and sends refunds. */
@Component
final class StripeCheckout implements PaymentProvider {
  private static final Logger LOGGER = LoggerFactory.getLogger(StripeCheckout.class);

  /** Stripe refuses a page with an invalid address, so the customer types an unusual one there. */
  private static final String PLAIN_EMAIL =
      "[\\w+-]+(\\.[\\w+-]+)*@(\\p{Alnum}+(-+\\p{Alnum}+)*\\.)+\\p{Alpha}{2,}";

  private final OrderingEngine engine;

  /** Empty until the settings have an API key. */
  private final Optional<StripePayments> stripe;

  StripeCheckout(
      OrderingEngine engine,
      Optional<StripePayments> stripe,
      @Value("${spring.datasource.url}") String url) {
    this.engine = engine;
    this.stripe = stripe;
    if (stripe.isPresent() && url.startsWith("jdbc:h2:mem:")) {
      LOGGER.warn("The database is in memory, so paid orders are lost when the shop stops");
    }
  }

  @Override
  public Optional<String> paymentPage(Order order, String orderPage) {
    if (stripe.isEmpty()) {
      LOGGER.error("Order {} cannot be paid: set ordering-engine.stripe.api-key", order.id());
      throw new PaymentUnavailableException("Stripe is not set up");
    }
    String email = engine.orders().metadata(order.id()).getOrDefault("email", "");
    try {
      return stripe
          .get()
          .checkoutUrl(
              order.id(),
              orderPage,
              page ->
                  page.setCancelUrl(orderPage)
                      .setCustomerEmail(email.matches(PLAIN_EMAIL) ? email : null));
    } catch (StripeException e) {
      LOGGER.warn("Stripe returned no payment page for order {}", order.id(), e);
      throw new PaymentUnavailableException("Stripe has failed");
    }
  }
}
