package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests inside the application's transactions on MySQL, with a plain URL. */
@RequiresMySql
@Tag("soak")
class JoinedContractOnPlainMySqlTest extends JoinedContractSuite {
  private static final TestDatabase.Supply DATABASES =
      new TestDatabase.Supply(
          MySqlServer.dataSource(MySqlServer.withoutMultiQueries(MySqlServer.newUrl())));

  JoinedContractOnPlainMySqlTest() {
    super(DATABASES);
  }
}
