package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.spi.OrderingStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which tables an H2 file may have, and which databases count as in memory. */
@Tag("everything")
final class H2FileTest {
  @TempDir Path folder;

  private static HikariDataSource migrated(String url) {
    HikariDataSource pool = TestDatabase.pool(H2Databases.dataSource(url + ";WRITE_DELAY=0"));
    Schema.in(pool).migrate();
    return pool;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE", ";OLD_INFORMATION_SCHEMA=TRUE"})
  void fileWithApplicationTablesIsRefusedUntilTheyAreGone(String settings) {
    try (HikariDataSource file = migrated("async:" + folder.resolve("shop") + settings)) {
      TestSql.execute(
          file,
          "CREATE TABLE parcel (id INT)",
          "CREATE TABLE ordering_notes (id INT)",
          "CREATE TABLE app_user (id INT)",
          "CREATE SCHEMA crm",
          "CREATE TABLE crm.ordering_user (id INT)");
      assertThatIllegalStateException()
          .isThrownBy(() -> JdbiStore.of(file).build().close())
          .withMessageContainingAll(
              "(crm.ordering_user, public.app_user, public.ordering_notes, public.parcel)",
              "another file");

      TestSql.execute(file, "DROP TABLE parcel, ordering_notes, app_user, crm.ordering_user");
      try (var shop = new MugShopFixture(JdbiStore.of(file).build())) {
        shop.assertSells();
      }
    }
  }

  @Test
  void otherPrefixesViewsAndMigrationToolsMayShareTheFile() {
    try (HikariDataSource file = migrated("async:" + folder.resolve("shop"))) {
      Schema.in(file).tablePrefix("second").migrate();
      TestSql.execute(
          file,
          "CREATE VIEW buyers AS SELECT name FROM ordering_user",
          "CREATE TABLE \"flyway_schema_history\" (id INT)",
          "CREATE TABLE renamed_history (\"installed_rank\" INT)",
          "CREATE TABLE databasechangelog (id INT)",
          "CREATE TABLE databasechangeloglock (id INT)");
      try (var shop = new MugShopFixture(JdbiStore.of(file).build())) {
        shop.assertSells();
        assertThat(shop.store.isInMemory()).isFalse();
      }
    }
  }

  @OnEachDatabase
  void onlyH2WithoutAFileIsInMemory(DatabaseKind kind) {
    try (TestDatabase database = kind.take();
        OrderingStore store = database.open()) {
      assertThat(store.isInMemory()).isEqualTo(kind == DatabaseKind.H2);
    }
  }
}
