package io.orderingengine.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.orderingengine.OrderingEngine;
import io.orderingengine.monitoring.EngineListener;
import java.time.Clock;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Registers the engine's metrics if the application has a single or primary {@link MeterRegistry}.
 */
@AutoConfiguration(
    afterName = {
      "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration",
      "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration"
    })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnSingleCandidate(MeterRegistry.class)
class OrderingMetricsAutoConfiguration {
  @Bean
  EngineListener orderingEngineCommandMetrics(MeterRegistry registry) {
    return new CommandMetrics(registry);
  }

  @Bean
  MeterBinder orderingEngineEventMetrics(EventBacklog backlog) {
    return new EventMetrics(backlog);
  }

  @Bean
  MeterBinder orderingEngineRepaymentMetrics(OrderingEngine engine, ObjectProvider<Clock> clock) {
    return new PendingRefundMetrics(engine, clock.getIfUnique(Clock::systemUTC));
  }

  @Bean
  MeterBinder orderingEngineOpenWorkMetrics(OrderingEngine engine) {
    return new OpenWorkMetrics(new OpenWorkCounts(engine), System::nanoTime);
  }

  @Bean
  MeterBinder orderingEngineMaintenanceMetrics(OrderingEngine engine) {
    return new MaintenanceMetrics(new MaintenanceStatus(engine));
  }
}
