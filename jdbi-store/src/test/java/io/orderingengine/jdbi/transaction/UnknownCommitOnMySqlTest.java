package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import org.junit.jupiter.api.Tag;

/** Commits on MySQL with an unknown outcome. */
@RequiresMySql
@Tag("everything")
class UnknownCommitOnMySqlTest extends UnknownCommitSuite {
  UnknownCommitOnMySqlTest() {
    super(MySqlServer.newDatabase(), 3024);
  }
}
