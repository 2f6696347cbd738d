package io.orderingengine.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.benchmarks.checkout.BenchmarkTrial;
import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.annotations.Mode;

/** Tests the report's measurements with real JMH runs. */
@Tag("everything")
class JmhTurnsTest {
  private static final BenchmarkScenario MEMORY = Scenarios.named("memory");

  @BeforeAll
  static void runBesideOthers() {
    System.setProperty("jmh.ignoreLock", "true");
  }

  private static BenchmarkTrial trial(Implementation kind) throws Exception {
    return new BenchmarkTrial(
        StoreKind.MEMORY, kind, new SeedData(10_000, 400, 10_000, 0), BenchmarkSettings.read());
  }

  @Test
  void jsonHasEachRoundAndLatencyOfEachImplementation(@TempDir Path directory) throws Exception {
    var folder = new ResultFolder(directory);
    BenchmarkTrial engine = trial(Implementation.OURS);
    var turns =
        new JmhTurns(
            Map.of(Implementation.OURS, engine, Implementation.MAPS, trial(Implementation.MAPS)),
            2);

    turns.measure(MEMORY, folder.json(MEMORY));

    ScenarioComparison result = folder.read(Scenarios.ALL).get(0);
    assertThat(result.ratios(Implementation.MAPS).getN()).isEqualTo(2);
    assertThat(result.latencyMillis(Implementation.OURS, 50))
        .isPositive()
        .isLessThanOrEqualTo(result.latencyMillis(Implementation.OURS, 99));
    assertThat(ReportTables.csv(List.of(result)))
        .hasSize(5)
        .last()
        .asString()
        .startsWith("memory,MAPS,CHECKOUT,");
    engine.check();
  }

  @Test
  void failedCallFailsTheTurn() throws Exception {
    var turns = new JmhTurns(Map.of(Implementation.MAPS, trial(Implementation.MAPS)), 1);
    var cardOrders = new BenchmarkScenario("card", MEMORY.setup(), BenchmarkScenario.Work.CARD, 1);

    assertThatThrownBy(() -> turns.run(cardOrders, Implementation.MAPS, Mode.Throughput))
        .hasStackTraceContaining("does not implement this path");
  }
}
