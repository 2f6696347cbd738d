package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** The store contract in a host's transactions on MariaDB. */
@Tag("soak")
class HostedOnMariaDbTest extends HostedSuite {
  private static final TestDatabase.Supply DATABASES = MariaDbServer.NEWEST.supply();

  HostedOnMariaDbTest() {
    super(DATABASES);
  }
}
