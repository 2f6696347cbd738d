package io.orderingengine.stripe;

import io.orderingengine.OrderingEngine;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Currency;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Auto-configures the webhook endpoint and the {@link StripePayments} bean, which the starter uses
 * for refunds.
 */
@AutoConfiguration
@ConditionalOnProperty(name = "ordering-engine.stripe.enabled", matchIfMissing = true)
final class StripeAutoConfiguration {
  private static final String PREFIX = "ordering-engine.stripe.";

  @Bean
  @ConditionalOnMissingBean
  @Lazy(false) // the bean must register its PaymentCloser before maintenance starts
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
  @ConditionalOnProperty(name = PREFIX + "enabled", matchIfMissing = true)
  static final class Endpoint {
    /**
     * Registers the webhook filter ahead of Spring Security's filters, so that the application
     * needs no security rule for the path. Stripe's signature authenticates the request.
     */
    @Bean
    FilterRegistrationBean<Filter> stripeWebhook(
        ObjectProvider<StripePayments> stripe, Environment settings, ApplicationContext context) {
      String path = settings.getProperty(PREFIX + "webhook-path", "/stripe/webhook");
      boolean hasMvc =
          ClassUtils.isPresent(
              "org.springframework.web.servlet.DispatcherServlet", Endpoint.class.getClassLoader());
      Filter filter = new WebhookFilter(stripe::getObject, () -> hasMvc && Mvc.maps(context, path));
      var registration = new FilterRegistrationBean<>(filter);
      registration.addUrlPatterns(path);
      registration.setOrder(Ordered.HIGHEST_PRECEDENCE + 100);
      return registration;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
  @ConditionalOnProperty(name = PREFIX + "enabled", matchIfMissing = true)
  static final class EndpointObservers {
    @Bean
    static ArrivalObserver stripeWebhookArrivals() {
      return new ArrivalObserver();
    }

    @Bean
    FailureObserver stripeWebhookFailures() {
      return new FailureObserver();
    }
  }

  /**
   * Sees a request after the application's interceptors, which may refuse it like a filter. It
   * joins the handler mappings itself, because an application that extends {@code
   * WebMvcConfigurationSupport} ignores every {@code WebMvcConfigurer}.
   */
  static final class ArrivalObserver
      implements InstantiationAwareBeanPostProcessor, HandlerInterceptor {
    @Override
    public boolean postProcessAfterInstantiation(Object bean, String name) {
      if (bean instanceof RequestMappingHandlerMapping mapping) {
        mapping.setInterceptors(this); // appends
      }
      return true;
    }

    @Override
    public boolean preHandle(
        HttpServletRequest request, HttpServletResponse response, Object handler) {
      WebhookFilter.endpointReached(request, response);
      return true;
    }
  }

  /**
   * Sees an exception before the application's handlers, which may answer with a page or a
   * redirect.
   */
  static final class FailureObserver implements HandlerExceptionResolver, Ordered {
    @Override
    public @Nullable ModelAndView resolveException(
        HttpServletRequest request,
        HttpServletResponse response,
        @Nullable Object handler,
        Exception failure) {
      WebhookFilter.endpointFailed(request, response);
      return null;
    }

    @Override
    public int getOrder() {
      return Ordered.HIGHEST_PRECEDENCE;
    }
  }

  /**
   * Looks up Spring MVC request mappings. It is a separate class, so that it is loaded only if
   * Spring MVC is on the class path.
   */
  private static final class Mvc {
    static boolean maps(ApplicationContext context, String path) {
      return context.getBeanProvider(RequestMappingHandlerMapping.class).stream()
          .flatMap(mapping -> mapping.getHandlerMethods().keySet().stream())
          .filter(info -> info.getPatternValues().contains(path))
          .map(info -> info.getMethodsCondition().getMethods())
          .anyMatch(methods -> methods.isEmpty() || methods.contains(RequestMethod.POST));
    }
  }
}
