package io.orderingengine.jdbi;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.UsersContract;
import org.junit.jupiter.api.Tag;

/**
 * The contract for users on PostgreSQL with the locale C, whose only letters are those of ASCII.
 */
@Tag("everything")
class PostgreSqlLocaleCTest extends UsersContract {
  private static final TestDatabase.Supply DATABASES =
      new TestDatabase.Supply(
          EachDatabase.at(
              PostgreSqlServer.NEWEST.newUrl("ENCODING 'UTF8' LOCALE 'C' TEMPLATE template0")));

  @Override
  protected StoreFixture newFixture() {
    return DATABASES.take();
  }
}
