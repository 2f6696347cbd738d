package io.orderingengine.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.orderingengine.MaintenanceTask;

/** Gauges for the maintenance tasks that keep failing. */
record MaintenanceMetrics(MaintenanceStatus status) implements MeterBinder {
  @Override
  public void bindTo(MeterRegistry registry) {
    for (MaintenanceTask task : MaintenanceTask.values()) {
      Gauge.builder("ordering.engine.maintenance.failures", () -> status.failedRuns(task))
          .tag("task", task.name())
          .description("Consecutive failed runs of a maintenance task that keeps failing")
          .register(registry);
    }
  }
}
