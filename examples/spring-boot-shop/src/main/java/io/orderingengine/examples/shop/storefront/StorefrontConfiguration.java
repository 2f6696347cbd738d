package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.shop.checkout.CheckoutFlow;
import io.orderingengine.order.Checkout;
import java.util.function.UnaryOperator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Connects the checkout to the shop's prices and payments, and makes the store the home page. */
@Configuration(proxyBeanMethods = false)
final class StorefrontConfiguration implements WebMvcConfigurer {
  @Bean
  CheckoutFlow checkoutFlow(
      OrderingEngine engine, UnaryOperator<Checkout> pricing, CardPayments cards) {
    return new CheckoutFlow(engine, pricing, cards::isUnderWay);
  }

  @Override
  public void addViewControllers(ViewControllerRegistry views) {
    views.addRedirectViewController("/", "/store");
    views.addRedirectViewController("/store/", "/store");
  }
}
