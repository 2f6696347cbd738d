package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests inside the application's transactions on in-memory H2. */
@Tag("soak")
class JoinedContractOnH2Test extends JoinedContractSuite {
  private static final TestDatabase.Supply DATABASES = H2Databases.IN_MEMORY;

  JoinedContractOnH2Test() {
    super(DATABASES);
  }
}
