package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the store contract inside the application's transactions on PostgreSQL. */
@Tag("soak")
class JoinedContractOnPostgreSqlTest extends JoinedContractSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  JoinedContractOnPostgreSqlTest() {
    super(DATABASES);
  }
}
