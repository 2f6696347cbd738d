package io.orderingengine.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.orderingengine.OrderingEngine;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spring.console.BackgroundRead;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** Gauges for pending refunds. They read the store each time they are polled. */
record PendingRefundMetrics(OrderingEngine engine, Clock clock) implements MeterBinder {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final PageRequest OLDEST = PageRequest.oldestFirst(PageRequest.MAX_SIZE);

  @Override
  public void bindTo(MeterRegistry registry) {
    var due =
        new BackgroundRead<>(
            "ordering-engine-health", () -> engine.payments().pendingRefunds(OLDEST).items());
    Gauge.builder("ordering.engine.repayments.due", () -> measured(due, List::size))
        .description("Pending provider refunds, up to 1,000")
        .register(registry);
    TimeGauge.builder(
            "ordering.engine.repayments.age",
            () -> measured(due, this::ageMillis),
            TimeUnit.MILLISECONDS)
        .description("Age of the oldest pending provider refund")
        .register(registry);
  }

  /**
   * Applies {@code measure} to the pending refunds. Returns NaN if reading them fails or times out.
   */
  private static double measured(
      BackgroundRead<List<PendingRefund>> due, ToDoubleFunction<List<PendingRefund>> measure) {
    try {
      return measure.applyAsDouble(due.get(TIMEOUT));
    } catch (CompletionException unreadable) {
      return Double.NaN;
    }
  }

  private double ageMillis(List<PendingRefund> due) {
    return due.isEmpty() ? 0 : Duration.between(due.get(0).createdAt(), clock.instant()).toMillis();
  }
}
