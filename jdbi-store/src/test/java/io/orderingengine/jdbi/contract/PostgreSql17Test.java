package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;

/** The store contract on PostgreSQL 17. */
class PostgreSql17Test extends OlderDatabaseSuite {
  PostgreSql17Test() {
    super(PostgreSqlServer.V17.supply());
  }
}
