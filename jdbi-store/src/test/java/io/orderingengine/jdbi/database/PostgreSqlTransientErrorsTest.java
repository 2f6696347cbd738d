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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * PostgreSQL fails an update with an internal error if the row's last update is just being rolled
 * back, and foreign keys hold the row. That is a conflict that passes, so the engine tries again.
 *
 * <p>Racing refunds of one order meet the error once in some thousand calls. Here a trigger raises
 * it for the first updates.
 */
class PostgreSqlTransientErrorsTest {
  private static final int FAILURES = 2;

  private TestDatabase database;
  private OrderingStore books;
  private MugShopFixture shop;

  private void open(String state) {
    database = DatabaseKind.POSTGRESQL.take();
    books = database.open();
    shop = new MugShopFixture(books, Duration.ofSeconds(10));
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

  private void assertSoldAtTheThirdTry() {
    assertThat(TestSql.query(database.dataSource(), "SELECT last_value FROM updates"))
        .isEqualTo(List.of(String.valueOf(FAILURES + 1)));
    shop.assertSold(books, 1);
  }

  /** The others come from a standby, and from a server that ends long transactions. */
  @ParameterizedTest
  @ValueSource(strings = {"XX000", "0A000", "25006", "25P04"})
  void aCheckoutIsTriedAgain(String state) {
    open(state);
    shop.buy().orElseThrow();
    assertSoldAtTheThirdTry();
  }

  @Test
  void aTransactionOfTheHostGoesOn() throws SQLException {
    open("XX000");
    TransactionFramework.Transactions host =
        TransactionFramework.PLAIN_JDBC.over(database.dataSource());
    OrderingStore joining = host.joining().tablePrefix(database.prefix()).build();
    try (MugShopFixture joined = shop.startedAnew(joining)) {
      host.run(connection -> joined.buy().orElseThrow());
    }
    assertSoldAtTheThirdTry();
  }
}
