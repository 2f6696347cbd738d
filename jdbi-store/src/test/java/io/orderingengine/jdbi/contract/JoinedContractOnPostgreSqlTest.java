package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** The store contract in a host's transactions on PostgreSQL. */
@Tag("soak")
class JoinedContractOnPostgreSqlTest extends JoinedContractSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  JoinedContractOnPostgreSqlTest() {
    super(DATABASES);
  }
}
