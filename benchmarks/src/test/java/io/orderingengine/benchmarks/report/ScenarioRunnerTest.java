package io.orderingengine.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.benchmarks.checkout.IterationProfiler;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Implementation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the report's measurements with real JMH forks. */
@Tag("soak")
class ScenarioRunnerTest {
  private static final BenchmarkScenario MEMORY = Scenarios.named("memory");

  @BeforeAll
  static void runBesideOthers() {
    System.setProperty("jmh.ignoreLock", "true");
  }

  @Test
  void implementationsTakeTurnsInForks(@TempDir Path directory) throws Exception {
    var folder = new ResultFolder(directory);

    new ScenarioRunner(MEMORY, 2, 1, 1).measure(folder);

    assertThat(
            Pattern.compile("# Parameters: .*arm = (\\w+)")
                .matcher(Files.readString(folder.log()))
                .results())
        .map(match -> match.group(1))
        .containsExactly("ours", "maps", "ours", "maps");
    assertThat(Files.readString(folder.json(MEMORY)))
        .contains("\"forks\" : 1", IterationProfiler.COLD);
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
  }

  @Test
  void engineLogsToTheReportsLog(@TempDir Path directory) throws Exception {
    var folder = new ResultFolder(directory);
    var engine =
        new BenchmarkScenario.Setup("H2", StoreKind.H2_FILE, 0, List.of(Implementation.OURS));
    var checkouts = new BenchmarkScenario("h2", engine, BenchmarkScenario.Work.HOT, 1);

    new ScenarioRunner(checkouts, 1, 1, 1).measure(folder);

    assertThat(folder.log()).content().contains("schema version");
  }

  @Test
  void failedForkLeavesNoResult(@TempDir Path directory) throws Exception {
    var folder = new ResultFolder(directory);
    var maps =
        new BenchmarkScenario.Setup("maps", StoreKind.MEMORY, 0, List.of(Implementation.MAPS));
    var cardOrders = new BenchmarkScenario("card", maps, BenchmarkScenario.Work.CARD, 1);

    assertThatThrownBy(() -> new ScenarioRunner(cardOrders, 1, 1, 1).measure(folder))
        .hasStackTraceContaining("does not implement this path");
    assertThat(folder.has(cardOrders)).isFalse();
  }
}
