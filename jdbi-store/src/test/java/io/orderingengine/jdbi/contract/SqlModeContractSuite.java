package io.orderingengine.jdbi.contract;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.SqlModes;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.AfterAll;

/**
 * Runs the storage tests with {@code sql_safe_updates} and a group of {@code sql_mode} flags. Only
 * the stores use these settings, because the fixture's cleanup deletes whole tables.
 */
abstract class SqlModeContractSuite extends ReducedContractSuite {
  private final HikariDataSource pool;

  SqlModeContractSuite(String url, String... omittedFlags) {
    super(new TestDatabase.Supply(DatabaseKind.at(url)));
    pool = TestDatabase.pool(DatabaseKind.at(SqlModes.allExcept(url, omittedFlags)));
  }

  @Override
  protected StoreFixture newFixture() {
    return ((TestDatabase) super.newFixture())
        .openedBy(prefix -> JdbiStore.of(pool).tablePrefix(prefix).build());
  }

  @AfterAll
  void closePool() {
    pool.close();
  }
}
