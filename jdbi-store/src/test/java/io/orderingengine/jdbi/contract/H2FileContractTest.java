package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.H2Databases;
import org.junit.jupiter.api.Tag;

/** Runs the storage tests on a file-based H2 database. */
@Tag("soak")
@Tag("selection")
class H2FileContractTest extends StoreContractSuite {
  @Override
  protected StoreFixture newFixture() {
    return H2Databases.IN_FILE.take();
  }

  @Override
  protected int people() {
    return 200;
  }

  @Override
  protected int sequences() {
    return 20;
  }
}
