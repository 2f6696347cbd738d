package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests with a load-balancing URL, on which each statement is a round trip. */
@RequiresMySql
@Tag("soak")
class MySqlOneByOneContractTest extends ReducedContractSuite {
  MySqlOneByOneContractTest() {
    super(new TestDatabase.Supply(MySqlServer.dataSource(url())));
  }

  private static String url() {
    return MySqlServer.withoutMultiQueries(MySqlServer.newUrl())
        .replace("mysql://", "mysql:loadbalance://");
  }
}
