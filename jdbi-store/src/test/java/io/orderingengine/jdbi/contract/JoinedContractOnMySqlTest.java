package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the store contract inside the application's transactions on MySQL. */
@RequiresMySql
@Tag("soak")
class JoinedContractOnMySqlTest extends JoinedContractSuite {
  private static final TestDatabase.Supply DATABASES = MySqlServer.supply();

  JoinedContractOnMySqlTest() {
    super(DATABASES);
  }
}
