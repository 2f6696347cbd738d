package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.RequiresMySql;

/** Runs the storage tests inside the application's transactions on MySQL. */
@RequiresMySql
class JoinedContractOnMySqlTest extends JoinedContractSuite {
  JoinedContractOnMySqlTest() {
    super(MySqlContractTest.DATABASES);
  }
}
