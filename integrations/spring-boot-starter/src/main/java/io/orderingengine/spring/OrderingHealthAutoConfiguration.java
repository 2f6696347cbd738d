package io.orderingengine.spring;

import io.orderingengine.OrderingEngine;
import java.util.concurrent.CompletionException;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Reports whether event delivery is stuck. The shop can still sell, so this has its own status,
 * {@value #STUCK}, which does not change the application's status. Without a database it cannot,
 * and is DOWN. The details also count the open work, which never changes the status.
 */
@AutoConfiguration
@ConditionalOnExpression(
    "${management.health.ordering-engine.enabled:${management.health.defaults.enabled:true}}")
class OrderingHealthAutoConfiguration {
  private static final String STUCK = "EVENTS_STUCK";

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
  static class SpringBoot3 {
    @Bean
    org.springframework.boot.actuate.health.HealthIndicator orderingEngineHealthIndicator(
        EventBacklog backlog, OrderingEngine engine) {
      var openWork = new OpenWorkCounts(engine);
      return () -> {
        var health = org.springframework.boot.actuate.health.Health.up();
        try {
          EventBacklog.State state = backlog.state();
          return (state.isStuck() ? health.status(STUCK) : health)
              .withDetails(state.details())
              .withDetails(openWork.read())
              .build();
        } catch (CompletionException unreadable) {
          return health.down(unreadable).build();
        }
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(org.springframework.boot.health.contributor.HealthIndicator.class)
  static class SpringBoot4 {
    @Bean
    org.springframework.boot.health.contributor.HealthIndicator orderingEngineHealthIndicator(
        EventBacklog backlog, OrderingEngine engine) {
      var openWork = new OpenWorkCounts(engine);
      return () -> {
        var health = org.springframework.boot.health.contributor.Health.up();
        try {
          EventBacklog.State state = backlog.state();
          return (state.isStuck() ? health.status(STUCK) : health)
              .withDetails(state.details())
              .withDetails(openWork.read())
              .build();
        } catch (CompletionException unreadable) {
          return health.down(unreadable).build();
        }
      };
    }
  }
}
