package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Reads and commits in a host's transactions on PostgreSQL. */
class HostedCommitsOnPostgreSqlTest extends HostedCommitsSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  HostedCommitsOnPostgreSqlTest() {
    super(DATABASES);
  }
}
