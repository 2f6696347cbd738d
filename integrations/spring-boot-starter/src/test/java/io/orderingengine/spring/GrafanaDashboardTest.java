package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.monitoring.EndedCommand;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that the Grafana dashboard in docs queries only metrics that the starter exports. */
class GrafanaDashboardTest {
  private static final Pattern METRIC = Pattern.compile("ordering_engine_\\w+");

  private static String metrics() {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .events(true)
            .build()) {
      new MaintenanceMetrics(new MaintenanceStatus(engine)).bindTo(registry);
      new PendingRefundMetrics(engine, Clock.systemUTC()).bindTo(registry);
      new EventMetrics(new EventBacklog(engine, Clock.systemUTC())).bindTo(registry);
      var listener = new CommandMetrics(registry);
      listener.commandEnded(
          new EndedCommand(
              "order", null, null, Duration.ofMillis(2), Duration.ofMillis(1), 2, null, null));
      listener.groupEnded(1);
      return registry.scrape();
    }
  }

  @Test
  void everyPanelQueriesOnlyExportedMetrics() throws Exception {
    JsonNode dashboard =
        new ObjectMapper()
            .readTree(Path.of("..", "..", "docs", "operations", "grafana-dashboard.json").toFile());
    List<String> queries = dashboard.path("panels").findValuesAsText("expr");
    assertThat(queries).hasSameSizeAs(dashboard.path("panels")).isNotEmpty();
    String metrics = metrics();
    assertThat(queries)
        .allSatisfy(
            query ->
                assertThat(
                        new TreeSet<>(
                            METRIC.matcher(query).results().map(MatchResult::group).toList()))
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(metrics).contains("\n" + name)));
  }

  @Test
  void refusalsCountOnlyOverload() {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var listener = new CommandMetrics(registry);
    for (var failure :
        List.of(new ShopOverloadedException("busy"), new StoreUnavailableException("down"))) {
      listener.commandEnded(
          new EndedCommand("order", null, failure, Duration.ZERO, Duration.ZERO, 0, null, null));
    }
    assertThat(registry.scrape()).contains("ordering_engine_refusals_total 1.0");
  }
}
