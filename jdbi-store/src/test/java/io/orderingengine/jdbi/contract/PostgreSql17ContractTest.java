package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;

/** Runs the storage tests on PostgreSQL 17. */
class PostgreSql17ContractTest extends ReducedContractSuite {
  PostgreSql17ContractTest() {
    super(PostgreSqlServer.V17.supply());
  }
}
