package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;

/** Runs the storage tests on PostgreSQL 15. */
class PostgreSql15ContractTest extends ReducedContractSuite {
  PostgreSql15ContractTest() {
    super(PostgreSqlServer.V15.supply());
  }
}
