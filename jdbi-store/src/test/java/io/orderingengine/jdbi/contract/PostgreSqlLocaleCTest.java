package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.UsersContract;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import org.junit.jupiter.api.Tag;

/**
 * The contract for users on PostgreSQL with the locale C, whose only letters are those of ASCII.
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
