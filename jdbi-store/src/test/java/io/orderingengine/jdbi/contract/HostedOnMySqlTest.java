package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.OnMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** The store contract in a host's transactions on MySQL. */
@OnMySql
@Tag("soak")
class HostedOnMySqlTest extends HostedSuite {
  private static final TestDatabase.Supply DATABASES = MySqlServer.supply();

  HostedOnMySqlTest() {
    super(DATABASES);
  }
}
