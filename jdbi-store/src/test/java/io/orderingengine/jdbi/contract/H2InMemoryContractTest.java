package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.H2Databases;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the storage tests on in-memory H2, with the lock timeout that the documentation recommends.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("selection")
class H2InMemoryContractTest extends StoreContractSuite {
  @Override
  protected StoreFixture newFixture() {
    return H2Databases.TUNED.take();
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
