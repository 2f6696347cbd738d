package io.orderingengine.benchmarks.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that each operation leaves consistent rows with the engine, hand-written JDBC and JPA. */
@Tag("everything")
class TrialTest {
  private static final InitialRows ROWS = new InitialRows(50, 400, 50, 0);
  private static String url;

  @BeforeAll
  static void startPostgreSql() throws IOException {
    url = DatabaseServer.start(StoreKind.POSTGRESQL, Settings.read()).url();
  }

  private static Trial trial(Implementation kind) throws Exception {
    return new Trial(StoreKind.URL, kind, ROWS, new Settings(6, 0, 0, url, 1, 1, 1));
  }

  @ParameterizedTest
  @EnumSource(names = {"OURS", "JDBC", "JPA"})
  void allOperationsLeaveConsistentRows(Implementation kind) throws Exception {
    Trial trial = trial(kind);
    for (SalePath path : SalePath.values()) {
      trial.prepare(path, Workload.HOT, 120);
      IntStream.range(0, 120)
          .parallel()
          .forEach(call -> assertThatNoException().as("%s", path).isThrownBy(trial::run));
    }
    assertThatNoException().isThrownBy(trial::check);
  }

  @ParameterizedTest
  @EnumSource(names = {"OURS", "JDBC", "JPA"})
  void joinedTransactionWithoutForeignKeysLeavesConsistentRows(Implementation kind)
      throws Exception {
    Trial trial = trial(kind);
    trial.dropForeignKeys();
    try (Connection connection = DriverManager.getConnection(url);
        ResultSet keys =
            connection.getMetaData().getImportedKeys(null, null, "ordering_order_item")) {
      assertThat(keys.next()).as("a foreign key is left").isFalse();
    }
    Duration work = Duration.ofMillis(50);
    trial.setHostWork(work);
    trial.prepare(SalePath.JOINED_TRANSACTION, Workload.HOT, 2);
    trial.run();
    long start = System.nanoTime();
    trial.run();
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(work.toNanos());
    assertThatNoException().isThrownBy(trial::check);
  }

  @Test
  void verificationDetectsUncountedCancellation() throws Exception {
    Trial trial = trial(Implementation.JDBC);
    trial.prepare(SalePath.CHECKOUT, Workload.HOT, 1);
    trial.arm().cancel(trial.run());
    assertThatThrownBy(trial::check).hasMessage("1 events were expected, but 2 are stored");
  }

  @Test
  void measurementCountsCallsAndPropagatesFailures() throws Exception {
    var trial = new Trial(StoreKind.MEMORY, Implementation.MAPS, ROWS, Settings.read());
    assertThat(Turn.run(trial, 2, Duration.ofMillis(200)).rate()).isPositive();

    trial.prepare(SalePath.CARD_ORDER, Workload.HOT, 1);
    assertThatThrownBy(() -> Turn.run(trial, 2, Duration.ofMillis(200)))
        .hasMessageContaining("does not implement this path");
  }
}
