package io.orderingengine.jdbi;

/** Reads and commits in a host's transactions on MySQL. */
@OnMySql
class HostedCommitsOnMySqlTest extends HostedCommitsSuite {
  private static final TestDatabase.Supply DATABASES = MySqlServer.supply();

  HostedCommitsOnMySqlTest() {
    super(DATABASES);
  }
}
