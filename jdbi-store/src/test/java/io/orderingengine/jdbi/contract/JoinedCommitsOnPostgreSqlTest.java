package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Runs {@link JoinedCommitsSuite} on PostgreSQL. */
class JoinedCommitsOnPostgreSqlTest extends JoinedCommitsSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  JoinedCommitsOnPostgreSqlTest() {
    super(DATABASES);
  }
}
