package io.orderingengine.jdbi;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Prints how long the upgrade of a version 4 shop takes, for each order count in the {@code
 * upgrade.orders} property. See benchmarks/README.md for the command.
 */
@EnabledIfSystemProperty(named = "upgrade.orders", matches = ".+")
class UpgradeBenchmark {
  @OnEachDatabase({
    DatabaseKind.H2,
    DatabaseKind.POSTGRESQL,
    DatabaseKind.MARIADB,
    DatabaseKind.MYSQL
  })
  void measureUpgrade(DatabaseKind kind) {
    for (String size : System.getProperty("upgrade.orders").split(",", -1)) {
      long start = System.nanoTime();
      DataSource database = OlderSchemaFixture.empty(kind, 4);
      OlderSchemaFixture.fill(database, Integer.parseInt(size));
      long filled = System.nanoTime();
      Schema.in(database).migrate();
      System.out.printf(
          "%s, %s orders: upgrade %s ms (set-up %s ms)%n",
          kind, size, millis(System.nanoTime() - filled), millis(filled - start));
      assertThat(TestSql.query(database, "SELECT COUNT(*) FROM ordering_outside_payment"))
          .containsExactly(size);
    }
  }

  private static long millis(long nanos) {
    return Duration.ofNanos(nanos).toMillis();
  }
}
