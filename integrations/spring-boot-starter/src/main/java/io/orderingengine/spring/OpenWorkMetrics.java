package io.orderingengine.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.orderingengine.report.OpenWork;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gauges for the {@link OpenWork} counts. The counts are cached briefly, so that one scrape runs
 * only one query. Thread-safe.
 */
final class OpenWorkMetrics implements MeterBinder {
  private static final Duration MAX_AGE = Duration.ofSeconds(1);

  private final OpenWorkCounts source;
  private final LongSupplier nanoTime;
  private @Nullable Map<String, Integer> counts;
  private long readAt;

  OpenWorkMetrics(OpenWorkCounts source, LongSupplier nanoTime) {
    this.source = source;
    this.nanoTime = nanoTime;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    for (var kind : OpenWorkCounts.KINDS) {
      Gauge.builder("ordering.engine.open.work", () -> count(kind.getKey()))
          .tag("kind", kind.getKey())
          .description("Items that need an operator, up to " + OpenWork.MAX_COUNT)
          .register(registry);
    }
  }

  /**
   * Returns the {@link OpenWork} count with the given name, or NaN if the counts could not be read.
   */
  private synchronized double count(String kind) {
    if (counts == null || nanoTime.getAsLong() - readAt >= MAX_AGE.toNanos()) {
      counts = source.read();
      readAt = nanoTime.getAsLong();
    }
    Integer count = counts.get(kind);
    return count == null ? Double.NaN : count;
  }
}
