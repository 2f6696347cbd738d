package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.OnMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Reads and commits in a host's transactions on MySQL. */
@OnMySql
class HostedCommitsOnMySqlTest extends HostedCommitsSuite {
  private static final TestDatabase.Supply DATABASES = MySqlServer.supply();

  HostedCommitsOnMySqlTest() {
    super(DATABASES);
  }
}
