package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.OnMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** The store contract on MySQL, without several statements in one trip. */
@OnMySql
class MySqlOneByOneTest extends OlderDatabaseSuite {
  MySqlOneByOneTest() {
    super(
        new TestDatabase.Supply(
            MySqlServer.dataSource(MySqlServer.oneByOne(MySqlServer.newUrl()))));
  }
}
