package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Runs the storage tests inside the application's transactions on MySQL. */
@RequiresMySql
class JoinedContractOnMySqlTest extends JoinedContractSuite {
  private static final TestDatabase.Supply DATABASES = MySqlServer.supply();

  JoinedContractOnMySqlTest() {
    super(DATABASES);
  }
}
