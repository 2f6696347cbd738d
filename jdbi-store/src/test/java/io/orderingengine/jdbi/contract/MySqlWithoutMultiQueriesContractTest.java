package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Runs the storage tests on MySQL with {@code allowMultiQueries=false}. */
@RequiresMySql
class MySqlWithoutMultiQueriesContractTest extends ReducedContractSuite {
  MySqlWithoutMultiQueriesContractTest() {
    super(
        new TestDatabase.Supply(
            MySqlServer.dataSource(MySqlServer.withoutMultiQueries(MySqlServer.newUrl()))));
  }
}
