package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MariaDbServer;

/**
 * Runs the storage tests on MariaDB with every flag, including ORACLE, which has its own parser.
 */
class MariaDbOracleModeContractTest extends SqlModeContractSuite {
  MariaDbOracleModeContractTest() {
    super(MariaDbServer.NEWEST.newUrl());
  }
}
