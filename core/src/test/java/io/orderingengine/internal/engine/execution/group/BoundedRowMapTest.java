package io.orderingengine.internal.engine.execution.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spi.BalanceRow;
import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BoundedRowMapTest {
  private static final int HALF = BoundedRowMap.GENERATION_SIZE;

  private final BoundedRowMap rows = new BoundedRowMap();

  private void add(long first, long last) {
    LongStream.rangeClosed(first, last)
        .forEach(id -> rows.add(new BalanceRow(id, id, 0, Instant.EPOCH, Instant.EPOCH)));
  }

  private long countCached(long first, long last) {
    return LongStream.rangeClosed(first, last).filter(id -> rows.get(id) != null).count();
  }

  @Test
  void evictsOldestRowsFirst() {
    for (long last = HALF / 2; last <= 6 * HALF; last += HALF / 2) {
      add(last - HALF / 2 + 1, last);
      assertThat(countCached(Math.max(1, last - HALF + 1), last))
          .as("the last rows of %d", last)
          .isEqualTo(Math.min(last, HALF));
      assertThat(countCached(1, last)).as("all of %d", last).isLessThanOrEqualTo(2 * HALF);
    }
  }

  @Test
  void returnsLatestVersionOfRowUntilRemoved() {
    add(1, HALF);
    rows.add(new BalanceRow(1, 1, 7, Instant.EPOCH, Instant.EPOCH));
    assertThat(rows.get(1)).extracting(row -> ((BalanceRow) row).balance()).isEqualTo(7L);
    rows.remove(1);
    assertThat(rows.get(1)).isNull();
  }
}
