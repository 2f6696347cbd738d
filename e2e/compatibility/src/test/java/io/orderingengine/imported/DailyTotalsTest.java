package io.orderingengine.imported;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.books.DailyActivity;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.spi.OrderingStore;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the daily totals of each database with those of a store that scans all orders. The shop
 * is imported with random times, and then gets random calls.
 */
@Tag("everything")
class DailyTotalsTest {
  @OnEachDatabase
  @Tag("everything")
  void daysAddUpAsInAScanningStore(DatabaseKind kind) {
    long from = Long.getLong("books.from", 1);
    for (long seed = from; seed < from + Long.getLong("books.seeds", 2); seed++) {
      compare(kind, seed);
    }
  }

  @Test
  void daysAddUpIfAnImportedOrderIsDatedAheadOfTheClock() {
    compare(DatabaseKind.H2, 61);
  }

  private static void compare(DatabaseKind kind, long seed) {
    try (TestDatabase database = kind.take()) {
      assertThat(totals(database.open(), seed))
          .as("-Dbooks.from=%s", seed)
          .isEqualTo(totals(InMemoryStore.create(), seed));
    }
  }

  private static PeriodTotals totals(OrderingStore store, long seed) {
    var random = new Random(seed);
    String rows =
        Pattern.compile(":t")
            .matcher(ShopImportOnDatabasesTest.ROWS)
            .replaceAll(
                time -> "'" + DailyActivity.FIRST.plusDays(random.nextInt(9)) + " 03:00:00'");
    DataSource source = H2Databases.inMemory();
    ShopImportOnDatabasesTest.run(DatabaseKind.H2, source, ShopImportOnDatabasesTest.TABLES + rows);
    ShopImportOnDatabasesTest.answered(source)
        .zone(ZoneOffset.UTC)
        .accept("SOURCE_UNCLEAR")
        .copyTo(store);
    TestSql.execute(source, "SHUTDOWN");
    return new DailyActivity(seed).run(store, 15);
  }
}
