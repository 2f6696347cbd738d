package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.spi.OrderingStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the engine retries transient PostgreSQL errors. In this test, a trigger raises each
 * error for the first two updates.
 *
 * <p>One such error is XX000 (internal error). PostgreSQL raises it when a transaction updates a
 * row that foreign keys have locked, while an earlier update of that row is being rolled back.
 * Concurrent refunds of one order hit this error once in several thousand calls.
 */
@Tag("everything")
class PostgreSqlTransientErrorsTest {
  private static final int FAILURES = 2;

  private TestDatabase database;
  private OrderingStore verificationStore;
  private MugShopFixture shop;

  private void open(String state) {
    database = DatabaseKind.POSTGRESQL.take();
    verificationStore = database.open();
    shop = new MugShopFixture(verificationStore, Duration.ofSeconds(10));
    TestSql.execute(
        database.dataSource(),
        "CREATE SEQUENCE updates",
        """
        CREATE FUNCTION fail_first_updates() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
          IF nextval('updates') <= %d THEN
            RAISE EXCEPTION '%s'
              USING ERRCODE = '%s';
          END IF;
          RETURN NEW;
        END $$
        """
            .formatted(
                FAILURES,
                state.equals("XX000")
                    ? "new multixact has more than one updating member: 2 1 (nokeyupd), 2 (nokeyupd)"
                    : "cannot write",
                state),
        "CREATE TRIGGER fail_first_updates BEFORE UPDATE ON "
            + database.prefix()
            + "balance FOR EACH ROW EXECUTE FUNCTION fail_first_updates()");
  }

  @AfterEach
  void close() {
    TestSql.execute(
        database.dataSource(), "DROP FUNCTION fail_first_updates CASCADE", "DROP SEQUENCE updates");
    shop.close();
    database.close();
  }

  private void assertSoldOnThirdAttempt() {
    assertThat(TestSql.query(database.dataSource(), "SELECT last_value FROM updates"))
        .isEqualTo(List.of(String.valueOf(FAILURES + 1)));
    shop.assertSold(verificationStore, 1);
  }

  /** A standby server raises the SQL states 0A000 and 25006. A transaction timeout raises 25P04. */
  @ParameterizedTest
  @ValueSource(strings = {"XX000", "0A000", "25006", "25P04"})
  void checkoutIsRetriedAfterTransientError(String state) {
    open(state);
    shop.buy().orElseThrow();
    assertSoldOnThirdAttempt();
  }

  @Test
  void joinedCheckoutIsRetriedAfterInternalError() throws SQLException {
    open("XX000");
    TransactionFramework.Transactions transactions =
        TransactionFramework.PLAIN_JDBC.over(database.dataSource());
    OrderingStore joining = transactions.joining().tablePrefix(database.prefix()).build();
    try (MugShopFixture joined = shop.restartedWith(joining)) {
      transactions.run(connection -> joined.buy().orElseThrow());
    }
    assertSoldOnThirdAttempt();
  }
}
