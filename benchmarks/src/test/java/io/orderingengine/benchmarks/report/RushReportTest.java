package io.orderingengine.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RushReportTest {
  @Test
  void publishedChartShowsThePublishedResults() throws IOException {
    assertThat(Path.of("../docs/operations/rush.svg"))
        .hasContent(RushReport.chart(Path.of("results/rush.csv")));
  }
}
