package io.orderingengine.jdbi.contract;

import org.junit.jupiter.api.Tag;

/** Runs the storage tests inside the application's transactions on MariaDB. */
@Tag("soak")
class JoinedContractOnMariaDbTest extends JoinedContractSuite {
  JoinedContractOnMariaDbTest() {
    super(MariaDbContractTest.DATABASES);
  }
}
