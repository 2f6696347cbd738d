package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MariaDbServer;

/** The store contract on MariaDB 10.11. */
class MariaDb1011Test extends OlderDatabaseSuite {
  MariaDb1011Test() {
    super(MariaDbServer.V10_11.supply());
  }
}
