package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.CommandContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * Runs the storage tests on older database versions and alternative driver settings. It uses fewer
 * repetitions, and omits the group commit tests because groups use the same SQL as single commands.
 */
@Tag("soak")
@TestInstance(Lifecycle.PER_CLASS)
@Tag("selection")
abstract class ReducedContractSuite extends CommandContractSuite {
  private final TestDatabase.Supply databases;

  ReducedContractSuite(TestDatabase.Supply databases) {
    this.databases = databases;
  }

  @Override
  protected StoreFixture newFixture() {
    return databases.take();
  }

  @Override
  protected int people() {
    return 200;
  }

  @Override
  protected int sequences() {
    return 20;
  }

  @AfterAll
  void close() {
    databases.close();
  }
}
