package io.orderingengine.benchmarks.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

class ReportTest {
  private static final Scenario SINGLE = Scenario.named("single");

  private static List<Turn> turns(double compiling, double... rates) {
    return DoubleStream.of(rates)
        .mapToObj(rate -> new Turn((long) (20 * rate), rate, 0, 0, compiling))
        .toList();
  }

  private static List<Comparison> comparisons() {
    List<String> lines = new ArrayList<>(List.of(Comparison.HEADER));
    turns(0, 1_000, 3_000, 2_049)
        .forEach(turn -> lines.add(Comparison.line(SINGLE, SINGLE.contestants().get(0), turn)));
    turns(0, 2_000, 1_000, 683)
        .forEach(turn -> lines.add(Comparison.line(SINGLE, SINGLE.contestants().get(1), turn)));
    return Comparison.of(List.of(SINGLE), lines);
  }

  @Test
  void warmUpLastsWhileTheRateRisesOrTheCompilerWorks() {
    assertThat(Turn.isStable(turns(0, 100, 100, 100))).isFalse();
    assertThat(Turn.isStable(turns(0, 10, 10, 10, 10))).as("too few calls").isFalse();
    assertThat(Turn.isStable(turns(0, 60, 80, 100, 100))).isFalse();
    assertThat(Turn.isStable(turns(0.5, 100, 100, 100, 100))).isFalse();
    assertThat(Turn.isStable(turns(0.1, 60, 98, 100, 103, 99))).isTrue();
  }

  @Test
  void ratiosAreTakenWithinEachRound() {
    assertThat(Comparison.table(comparisons()))
        .endsWith("| PostgreSQL, spread | 1 | 2,000 | JDBC | 1,000 | **3.0** | 0.50 to 3.0 |\n");
  }

  @Test
  void publishingReplacesOnlyTheTableOfTheRealPage(@TempDir Path docs) throws Exception {
    String before =
        Files.readString(
            Files.copy(Path.of("../docs/performance.md"), docs.resolve("performance.md")));
    assertThat(Scenario.ALL)
        .allSatisfy(
            scenario ->
                assertThat(before)
                    .contains("| " + scenario.title() + " | " + scenario.callers() + " |"));

    Report.publish(comparisons(), docs);

    assertThat(Files.readString(docs.resolve("performance.md")))
        .startsWith(before.substring(0, before.indexOf("| scenario |")))
        .contains(Comparison.table(comparisons()) + "\n")
        .endsWith(before.substring(before.indexOf("## Method")));
    Document chart =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(docs.resolve("performance.svg").toFile());
    assertThat(chart.getDocumentElement().getTextContent()).contains("1 caller, vs JDBC", "3.0×");
  }
}
