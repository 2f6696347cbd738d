package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;

/** The store contract on PostgreSQL 16. */
class PostgreSql16Test extends OlderDatabaseSuite {
  PostgreSql16Test() {
    super(PostgreSqlServer.V16.supply());
  }
}
