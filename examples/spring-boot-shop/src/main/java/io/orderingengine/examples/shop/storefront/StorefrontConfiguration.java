package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.shop.checkout.CheckoutFlow;
import io.orderingengine.order.Checkout;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.FlashMap;
import org.springframework.web.servlet.FlashMapManager;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.support.SessionFlashMapManager;

/** Connects the checkout to the shop's prices and payments, and makes the store the home page. */
@Configuration(proxyBeanMethods = false)
final class StorefrontConfiguration implements WebMvcConfigurer {
  @Bean
  CheckoutFlow checkoutFlow(
      OrderingEngine engine, UnaryOperator<Checkout> pricing, CardPayments cards) {
    return new CheckoutFlow(engine, pricing, cards::isUnderWay);
  }

  /** Keeps only the latest rejected form, so that a session cannot grow with each request. */
  @Bean
  FlashMapManager flashMapManager() {
    return new SessionFlashMapManager() {
      @Override
      protected void updateFlashMaps(
          List<FlashMap> forms, HttpServletRequest request, HttpServletResponse response) {
        forms.subList(0, Math.max(0, forms.size() - 1)).clear();
        super.updateFlashMaps(forms, request, response);
      }
    };
  }

  @Override
  public void addViewControllers(ViewControllerRegistry views) {
    views.addRedirectViewController("/", "/store");
    views.addRedirectViewController("/store/", "/store");
  }
}
