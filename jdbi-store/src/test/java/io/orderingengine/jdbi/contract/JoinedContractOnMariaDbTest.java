package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests inside the application's transactions on MariaDB. */
@Tag("soak")
class JoinedContractOnMariaDbTest extends JoinedContractSuite {
  private static final TestDatabase.Supply DATABASES = MariaDbServer.NEWEST.supply();

  JoinedContractOnMariaDbTest() {
    super(DATABASES);
  }
}
