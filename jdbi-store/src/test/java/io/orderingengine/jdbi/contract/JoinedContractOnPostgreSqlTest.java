package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Runs the storage tests inside the application's transactions on PostgreSQL. */
class JoinedContractOnPostgreSqlTest extends JoinedContractSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  JoinedContractOnPostgreSqlTest() {
    super(DATABASES);
  }
}
