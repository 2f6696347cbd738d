package io.orderingengine.spring.console.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.spring.console.internal.operations.RecentActivity.RejectionSummary;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the counting and sampling of rejected commands. */
final class RecentActivityTest {
  private final RecentActivity recent = new RecentActivity(this::nanoTime);
  private long nanos;

  private long nanoTime() {
    return nanos;
  }

  private void reject(long option) {
    var soldOut = new OutOfStock(ProductOptionId.of(option), 2, 1);
    recent.commandEnded(
        new EndedCommand("order", soldOut, null, Duration.ZERO, Duration.ZERO, 1, null, null));
  }

  @Test
  void allRejectionsAreCountedButSamplesAreBounded() {
    int rounds = 2 * RecentActivity.INTERVALS;
    for (int round = 0; round < rounds; round++) {
      for (int option = 1; option <= 1_000; option++) {
        reject(option);
      }
      nanos += RecentActivity.INTERVAL.toNanos();
    }
    List<RejectionSummary> rejections = recent.rejections();
    assertThat(rejections).hasSize(1);
    assertThat(rejections.get(0).count()).isEqualTo(1_000L * RecentActivity.INTERVALS);
    assertThat(rejections.get(0).samples())
        .hasSize(RejectionCounter.MAX_SAMPLES * RecentActivity.INTERVALS)
        .extracting(EndedCommand::rejection)
        .startsWith(new OutOfStock(ProductOptionId.of(1_000), 2, 1));
  }

  @Test
  void mostFrequentlyRejectedOptionIsListedFirst() {
    for (long option : new long[] {5, 7, 7, 6, 7, 6}) {
      reject(option);
    }
    nanos += RecentActivity.INTERVAL.toNanos();
    assertThat(AffectedEntity.mostFrequent(recent.rejections().get(0).samples(), 2))
        .extracting(AffectedEntity::id)
        .containsExactly(7L, 6L);
  }
}
