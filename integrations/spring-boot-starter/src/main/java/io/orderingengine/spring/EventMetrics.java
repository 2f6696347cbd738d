package io.orderingengine.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;

/** Gauges for undelivered events. They read the store each time they are polled. */
record EventMetrics(EventBacklog backlog) implements MeterBinder {
  @Override
  public void bindTo(MeterRegistry registry) {
    if (backlog.isEnabled()) {
      Gauge.builder("ordering.engine.events.waiting", backlog, EventBacklog::count)
          .description("Undelivered events, up to 1,000")
          .baseUnit("events")
          .register(registry);
      TimeGauge.builder(
              "ordering.engine.events.age", backlog, TimeUnit.MILLISECONDS, EventBacklog::ageMillis)
          .description("Age of the oldest undelivered event")
          .register(registry);
    }
  }
}
