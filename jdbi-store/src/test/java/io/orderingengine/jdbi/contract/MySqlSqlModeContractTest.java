package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;

/** Runs the storage tests on MySQL with every {@code sql_mode} flag. */
@RequiresMySql
class MySqlSqlModeContractTest extends SqlModeContractSuite {
  MySqlSqlModeContractTest() {
    super(MySqlServer.newUrl());
  }
}
