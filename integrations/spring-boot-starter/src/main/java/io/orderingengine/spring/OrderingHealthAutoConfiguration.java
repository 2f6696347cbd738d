package io.orderingengine.spring;

import io.orderingengine.OrderingEngine;
import java.util.concurrent.CompletionException;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Registers the engine's health indicator. The indicator is DOWN if the database cannot be read. If
 * event delivery is stuck, the indicator has the custom status {@value #STUCK}, which does not
 * affect the application's overall status, because the shop can still sell. The details include the
 * {@code OpenWork} counts and the failing maintenance tasks, which never affect the status.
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
        health.withDetails(new MaintenanceStatus(engine).healthDetails());
        try {
          EventBacklog.DeliveryHealth state = backlog.state();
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
        health.withDetails(new MaintenanceStatus(engine).healthDetails());
        try {
          EventBacklog.DeliveryHealth state = backlog.state();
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
