package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Reads and commits in a host's transactions on MySQL. */
@RequiresMySql
class JoinedCommitsOnMySqlTest extends JoinedCommitsSuite {
  private static final TestDatabase.Supply DATABASES = MySqlServer.supply();

  JoinedCommitsOnMySqlTest() {
    super(DATABASES);
  }
}
