package io.orderingengine.jdbi;

/** The store contract on MySQL, without several statements in one trip. */
@OnMySql
class MySqlOneByOneTest extends OlderDatabaseSuite {
  MySqlOneByOneTest() {
    super(
        new TestDatabase.Supply(
            MySqlServer.dataSource(MySqlServer.oneByOne(MySqlServer.newUrl()))));
  }
}
