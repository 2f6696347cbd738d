package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MariaDbServer;

/** Runs the storage tests on MariaDB 10.11. */
class MariaDb1011ContractTest extends ReducedContractSuite {
  MariaDb1011ContractTest() {
    super(MariaDbServer.V10_11.supply());
  }
}
