package io.orderingengine.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PerformanceReportTest {
  private static final BenchmarkScenario SINGLE = Scenarios.named("single");
  private static final BenchmarkScenario MEMORY = Scenarios.named("memory");

  @TempDir Path directory;

  private static String results(String arm, String rounds) {
    return """
        {"params": {"arm": "%1$s"}, "secondaryMetrics": {"total rate": {"rawData": [%2$s]}},
         "primaryMetric": {"scorePercentiles": {"50.0": 0.0123, "99.0": 1234}}}"""
        .formatted(arm, rounds);
  }

  private ResultFolder measured() throws IOException {
    var folder = new ResultFolder(directory);
    Files.writeString(
        folder.json(SINGLE),
        List.of(
                results("ours", "[900, 1100], [3000], [2049]"),
                results("jpa", "[250], [500], [683]"),
                results("jdbc", "[2000], [1000], [683]"))
            .toString());
    Files.writeString(
        folder.json(MEMORY),
        List.of(results("ours", "[100]"), results("maps", "[400]")).toString());
    return folder;
  }

  @Test
  void resumedRunSelectsOnlyMissingOrNamedScenarios() throws IOException {
    ResultFolder folder = measured();

    assertThat(PerformanceReport.select(List.of("--resume"), folder))
        .hasSize(Scenarios.COMPARED.size() - 2)
        .doesNotContain(SINGLE, MEMORY);
    assertThat(PerformanceReport.select(List.of("--resume", "single"), folder))
        .containsExactly(SINGLE);
    assertThat(folder.read(Scenarios.ALL))
        .map(ScenarioComparison::scenario)
        .containsExactly(MEMORY);
    assertThat(PerformanceReport.select(List.of("--publish"), folder))
        .isEqualTo(Scenarios.PUBLISHED);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void mistypedScenarioKeepsEarlierResults() throws IOException {
    ResultFolder folder = measured();

    assertThatThrownBy(() -> PerformanceReport.select(List.of("quikc"), folder))
        .hasMessageContaining("unknown scenario quikc: choose quick");
    assertThat(folder.read(Scenarios.ALL)).hasSize(2);
  }

  @Test
  void truncatedResultNamesTheWayOut() throws IOException {
    ResultFolder folder = measured();
    Files.writeString(folder.json(SINGLE), "[{");

    assertThatThrownBy(() -> folder.read(Scenarios.ALL)).hasMessageContaining("--resume single");
  }

  @Test
  void ratiosAreComputedPerRound() throws IOException {
    assertThat(ReportTables.markdown(measured().read(Scenarios.ALL)).replaceAll(" +", " "))
        .endsWith(
            """
            | PostgreSQL, spread | 1 | 2,000 | 4.0 (3.0-6.0) | 3.0 (0.50-3.0) | 0.012/1,200 | 0.012/1,200 | 0.012/1,200 |
            | In-memory store, hot SKU, no address | 8 | 100 | | maps: 0.25 (0.25-0.25) | 0.012/1,200 | | 0.012/1,200 |
            """);
  }

  @Test
  void incompleteResultsAreNotPublished() {
    assertThatThrownBy(() -> PerformanceReport.publish(measured(), directory))
        .hasMessageContaining("have no results");
  }

  @Test
  void resultsOfTooFewForksAreNotPublished() throws IOException {
    var folder = new ResultFolder(directory);
    for (BenchmarkScenario scenario : Scenarios.PUBLISHED) {
      Files.writeString(folder.json(scenario), List.of(results("ours", "[1], [2]")).toString());
    }

    assertThatThrownBy(() -> PerformanceReport.publish(folder, directory))
        .hasMessageContaining("too few forks");
  }

  @Test
  void publishedTableAndChartFollowFromKeptJmhResults() throws Exception {
    Path page = Path.of("../docs/operations/performance.md");
    Path docs = Files.createDirectories(directory.resolve("docs/operations"));
    Files.writeString(
        docs.resolve("performance.md"),
        Files.readString(page).replace("| PostgreSQL, hot SKU", "| outdated"));

    PerformanceReport.publish(new ResultFolder(Path.of("results")), directory);

    assertThat(docs.resolve("performance.md"))
        .usingCharset(StandardCharsets.UTF_8)
        .hasSameTextualContentAs(page, StandardCharsets.UTF_8);
    Path chart = docs.resolve("performance.svg");
    assertThat(chart).hasSameTextualContentAs(Path.of("../docs/operations/performance.svg"));
    var svg = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(chart.toFile());
    assertThat(svg.getElementsByTagName("circle").getLength())
        .as("3 curves of 3 points")
        .isEqualTo(9);
  }
}
