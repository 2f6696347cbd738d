package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests on MariaDB. */
@Tag("everything")
@Tag("selection")
class MariaDbContractTest extends StoreContractSuite {
  static final TestDatabase.Supply DATABASES = MariaDbServer.NEWEST.supply();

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
