package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.RequiresMySql;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests inside the application's transactions on MySQL. */
@RequiresMySql
@Tag("soak")
class JoinedContractOnMySqlTest extends JoinedContractSuite {
  JoinedContractOnMySqlTest() {
    super(MySqlContractTest.DATABASES);
  }
}
