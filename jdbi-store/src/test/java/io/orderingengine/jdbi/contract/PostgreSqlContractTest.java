package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the storage tests on PostgreSQL. {@code .ci/run} runs the whole contract. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("rules-in-ci")
class PostgreSqlContractTest extends StoreContractSuite {
  static final TestDatabase.Supply DATABASES =
      new TestDatabase.Supply(PostgreSqlServer.NEWEST.newDatabase());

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
