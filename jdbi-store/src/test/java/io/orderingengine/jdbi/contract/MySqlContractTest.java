package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests on MySQL. {@code .ci/soak contract} runs the whole contract. */
@RequiresMySql
@Tag("everything")
@Tag("selection-in-ci")
class MySqlContractTest extends StoreContractSuite {
  static final TestDatabase.Supply DATABASES = MySqlServer.supply();

  @Override
  protected StoreFixture newFixture() {
    return DATABASES.take();
  }

  @Override
  protected int people() {
    return 200;
  }

  @Override
  protected int sequences() {
    return ContractSizes.SEQUENCES;
  }
}
