package io.orderingengine.stripe;

import io.orderingengine.OrderingEngine;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Currency;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/** The {@link StripePayments} bean, which the starter uses for refunds, and its endpoint. */
@AutoConfiguration
final class StripeAutoConfiguration {
  private static final String PREFIX = "ordering-engine.stripe.";

  @Bean
  @ConditionalOnMissingBean
  StripePayments stripePayments(OrderingEngine engine, Environment settings) {
    var builder =
        StripePayments.builder()
            .apiKey(required(settings, "api-key", "your Stripe secret key"))
            .webhookSecret(required(settings, "webhook-secret", "the endpoint's signing secret"));
    String code = settings.getProperty(PREFIX + "currency", "").strip();
    builder.currency(
        Currency.getAvailableCurrencies().stream()
            .filter(currency -> currency.getCurrencyCode().equalsIgnoreCase(code))
            .findAny()
            .orElseThrow(() -> missing("currency", "the currency of your prices, such as USD")));
    Optional.ofNullable(settings.getProperty(PREFIX + "shop")).ifPresent(builder::shop);
    Optional.ofNullable(settings.getProperty(PREFIX + "api-base")).ifPresent(builder::apiBase);
    return builder.build(engine);
  }

  private static String required(Environment settings, String name, String meaning) {
    String value = settings.getProperty(PREFIX + name, "").strip();
    if (value.isEmpty()) {
      throw missing(name, meaning);
    }
    return value;
  }

  private static IllegalStateException missing(String name, String meaning) {
    return new IllegalStateException("set " + PREFIX + name + " to " + meaning);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static final class Endpoint {
    /**
     * Responds before Spring Security's filters run, so the application's security needs no
     * exception: the signature authenticates the request.
     */
    @Bean
    FilterRegistrationBean<Filter> stripeWebhook(
        ObjectProvider<StripePayments> stripe, Environment settings) {
      Filter filter =
          (request, response, chain) -> {
            if (request instanceof HttpServletRequest http && http.getMethod().equals("POST")) {
              String signature = http.getHeader("Stripe-Signature");
              int status = stripe.getObject().handleWebhook(http.getInputStream(), signature);
              ((HttpServletResponse) response).setStatus(status);
            } else {
              chain.doFilter(request, response);
            }
          };
      var registration = new FilterRegistrationBean<>(filter);
      registration.addUrlPatterns(settings.getProperty(PREFIX + "webhook-path", "/stripe/webhook"));
      registration.setOrder(Ordered.HIGHEST_PRECEDENCE + 100);
      return registration;
    }
  }
}
