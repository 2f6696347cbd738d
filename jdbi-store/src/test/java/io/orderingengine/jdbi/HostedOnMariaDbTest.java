package io.orderingengine.jdbi;

import org.junit.jupiter.api.Tag;

/** The store contract in a host's transactions on MariaDB. */
@Tag("soak")
class HostedOnMariaDbTest extends HostedSuite {
  private static final TestDatabase.Supply DATABASES = MariaDbServer.NEWEST.supply();

  HostedOnMariaDbTest() {
    super(DATABASES);
  }
}
