package io.orderingengine.spring;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

/**
 * Configures problem detail responses for the engine's rejections and exceptions, and the size
 * limit for carts.
 */
@AutoConfiguration
class OrderingWebAutoConfiguration {
  /** The name of the {@link CartSizeLimit} bean, which exists only on Spring MVC. */
  static final String CART_LIMIT = "orderingCartSizeLimit";

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnClass(ResponseBodyAdvice.class)
  @ConditionalOnProperty(name = "ordering-engine.problem-details", matchIfMissing = true)
  @Import({ProblemResponses.class, CartTooLargeResponse.class})
  static class Mvc {}

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  @ConditionalOnProperty(name = "ordering-engine.problem-details", matchIfMissing = true)
  @Import(ReactiveProblemResponses.class)
  static class WebFlux {}

  /**
   * Limits the size of carts on Spring MVC. WebFlux needs no equivalent, because its codecs already
   * limit the body size.
   */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnClass(ResponseBodyAdvice.class)
  @EnableConfigurationProperties(OrderingEngineProperties.class)
  static class Carts {
    @Bean(CART_LIMIT)
    CartSizeLimit orderingCartSizeLimit(OrderingEngineProperties properties) {
      return new CartSizeLimit(properties.maxCartSize());
    }

    @Bean
    RouterCartSizeLimit orderingRouterCartSizeLimit(CartSizeLimit limit) {
      return new RouterCartSizeLimit(limit);
    }
  }
}
