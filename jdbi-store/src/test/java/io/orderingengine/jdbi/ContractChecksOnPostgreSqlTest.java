package io.orderingengine.jdbi;

import io.orderingengine.contract.ContractChecksSuite;
import io.orderingengine.contract.StoreFixture;
import org.junit.jupiter.api.Tag;

/** The checks of the contract, with a database server. */
@Tag("soak")
class ContractChecksOnPostgreSqlTest extends ContractChecksSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  @Override
  protected StoreFixture newFixture() {
    return DATABASES.take();
  }
}
