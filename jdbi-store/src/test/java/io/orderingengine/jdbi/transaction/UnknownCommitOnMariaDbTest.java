package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.fixture.MariaDbServer;
import org.junit.jupiter.api.Tag;

/** Runs {@link UnknownCommitSuite} on MariaDB. */
@Tag("everything")
class UnknownCommitOnMariaDbTest extends UnknownCommitSuite {
  UnknownCommitOnMariaDbTest() {
    super(MariaDbServer.NEWEST.newDatabase(), 1969);
  }
}
