package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;

/** Runs the storage tests on PostgreSQL 16. */
class PostgreSql16ContractTest extends ReducedContractSuite {
  PostgreSql16ContractTest() {
    super(PostgreSqlServer.V16.supply());
  }
}
