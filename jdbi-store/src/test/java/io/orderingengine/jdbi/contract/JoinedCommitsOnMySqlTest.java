package io.orderingengine.jdbi.contract;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;

/** Runs {@link JoinedCommitsSuite} on MySQL. */
@RequiresMySql
class JoinedCommitsOnMySqlTest extends JoinedCommitsSuite {
  private static final TestDatabase.Supply DATABASES = MySqlServer.supply();

  JoinedCommitsOnMySqlTest() {
    super(DATABASES);
  }
}
