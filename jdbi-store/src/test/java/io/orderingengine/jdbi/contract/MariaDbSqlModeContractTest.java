package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MariaDbServer;

/** Runs the storage tests on MariaDB with every {@code sql_mode} flag except ORACLE. */
class MariaDbSqlModeContractTest extends SqlModeContractSuite {
  MariaDbSqlModeContractTest() {
    super(MariaDbServer.NEWEST.newUrl(), "ORACLE");
  }
}
