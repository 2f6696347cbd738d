package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.ContractChecksSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/** Verifies on PostgreSQL that the contract tests detect seeded bugs. */
@Tag("soak")
class ContractChecksOnPostgreSqlTest extends ContractChecksSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  @Override
  protected StoreFixture newFixture() {
    return DATABASES.take();
  }
}
