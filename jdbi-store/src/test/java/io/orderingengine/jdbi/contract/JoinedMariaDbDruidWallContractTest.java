package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.SpringTransactionalStore;
import io.orderingengine.spi.OrderingStore;
import javax.sql.DataSource;

class JoinedMariaDbDruidWallContractTest extends DruidWallContractSuite {
  JoinedMariaDbDruidWallContractTest() {
    super(DatabaseKind.MARIADB.url());
  }

  @Override
  OrderingStore store(DataSource pool, String prefix) {
    return new SpringTransactionalStore(pool, prefix);
  }
}
