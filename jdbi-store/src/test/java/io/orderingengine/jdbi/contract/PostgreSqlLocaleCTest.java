package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.users.UsersContract;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/**
 * Runs the store contract's tests for user accounts on PostgreSQL with the C locale. That locale
 * treats only ASCII characters as letters.
 */
@Tag("everything")
class PostgreSqlLocaleCTest extends UsersContract {
  private static final TestDatabase.Supply DATABASES =
      new TestDatabase.Supply(
          DatabaseKind.at(
              PostgreSqlServer.NEWEST.newUrl("ENCODING 'UTF8' LOCALE 'C' TEMPLATE template0")));

  @Override
  protected StoreFixture newFixture() {
    return DATABASES.take();
  }
}
