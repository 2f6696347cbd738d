package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the store contract on PostgreSQL. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("selection-in-verify")
class PostgreSqlContractTest extends StoreContractSuite {
  static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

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
    return 20;
  }
}
