package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;

/** Runs the store contract on PostgreSQL 16. */
class PostgreSql16ContractTest extends ReducedContractSuite {
  PostgreSql16ContractTest() {
    super(PostgreSqlServer.V16.supply());
  }
}
