package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Reads and commits in a host's transactions on PostgreSQL. */
class JoinedCommitsOnPostgreSqlTest extends JoinedCommitsSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  JoinedCommitsOnPostgreSqlTest() {
    super(DATABASES);
  }
}
