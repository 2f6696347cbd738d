package io.orderingengine.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JmhResultTableTest {
  @Test
  void throughputRatiosAreComputedPerRound() {
    var table = new JmhResultTable();
    table.add("orders a second", "ours", 4_000);
    table.add("orders a second", "jdbc", 1_000);
    table.add("orders a second", "jdbc", 2_000);
    table.add("orders a second", "ours", 1_000);
    assertThat(table.toString().lines().map(line -> line.replaceAll(" {2,}", " | ")))
        .containsExactly(
            " | ours | jdbc | ours / jdbc",
            "orders a second | 2,500 (1,000..4,000) | 1,500 (1,000..2,000) | 2.25 (0.50..4.00)");
  }
}
