package io.orderingengine.explorer.pairs;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link PairSweep}. {@code -Dpairs.sample} sets the number of pairs for each store. */
class PairSweepTest {
  private static final int ALL_STARTS = Integer.MAX_VALUE;

  @Test
  @Tag("everything")
  void inMemory() {
    assertThat(
            new PairSweep(new MemoryStage())
                .run(ALL_STARTS, sample(Boolean.getBoolean("tests.full") ? 600 : 200)))
        .isEmpty();
  }

  @OnEachDatabase(
      value = {H2, POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  @Tag("everything")
  void inOwnTransactions(DatabaseKind kind) {
    sweep(kind, false);
  }

  @OnEachDatabase(
      value = {H2, POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {H2, POSTGRESQL, MARIADB})
  @Tag("everything")
  void inJoinedTransactions(DatabaseKind kind) {
    sweep(kind, true);
  }

  private static void sweep(DatabaseKind kind, boolean joins) {
    try (var stage = new DatabaseStage(kind, joins)) {
      assertThat(new PairSweep(stage).run(ALL_STARTS, sample(8))).isEmpty();
    }
  }

  private static int sample(int byDefault) {
    return Integer.getInteger("pairs.sample", byDefault);
  }
}
