package io.orderingengine.jdbi;

/** Reads and commits in a host's transactions on PostgreSQL. */
class HostedCommitsOnPostgreSqlTest extends HostedCommitsSuite {
  private static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();

  HostedCommitsOnPostgreSqlTest() {
    super(DATABASES);
  }
}
