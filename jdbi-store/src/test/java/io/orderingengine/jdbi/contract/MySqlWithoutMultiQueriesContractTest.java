package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** The store contract on MySQL, without several statements in one trip. */
@RequiresMySql
class MySqlWithoutMultiQueriesContractTest extends ReducedContractSuite {
  MySqlWithoutMultiQueriesContractTest() {
    super(
        new TestDatabase.Supply(
            MySqlServer.dataSource(MySqlServer.oneByOne(MySqlServer.newUrl()))));
  }
}
