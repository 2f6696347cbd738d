package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.CommandContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/**
 * Runs the storage tests with commands that join the application's transactions. Such commands are
 * never grouped.
 */
@Tag("everything")
@Tag("selection")
abstract class JoinedContractSuite extends CommandContractSuite {
  private final TestDatabase.Supply databases;

  JoinedContractSuite(TestDatabase.Supply databases) {
    this.databases = databases;
  }

  @Override
  protected StoreFixture newFixture() {
    return databases.take().joined();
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
