package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.fixture.MariaDbServer;
import org.junit.jupiter.api.Tag;

/** Commits on MariaDB with an unknown outcome. */
@Tag("everything")
class UnknownCommitOnMariaDbTest extends UnknownCommitSuite {
  UnknownCommitOnMariaDbTest() {
    super(MariaDbServer.NEWEST.newDatabase(), 1969);
  }
}
