package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;

/** The store contract on PostgreSQL 15. */
class PostgreSql15Test extends OlderDatabaseSuite {
  PostgreSql15Test() {
    super(PostgreSqlServer.V15.supply());
  }
}
