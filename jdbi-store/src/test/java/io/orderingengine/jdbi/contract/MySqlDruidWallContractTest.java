package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.spi.OrderingStore;
import javax.sql.DataSource;

@RequiresMySql
class MySqlDruidWallContractTest extends DruidWallContractSuite {
  MySqlDruidWallContractTest() {
    super(DatabaseKind.MYSQL.url());
  }

  @Override
  OrderingStore store(DataSource pool, String prefix) {
    return JdbiStore.of(pool).tablePrefix(prefix).build();
  }
}
