package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import org.junit.jupiter.api.Tag;

/** Runs {@link UnknownCommitSuite} on MariaDB. */
@Tag("everything")
class UnknownCommitOnMariaDbTest extends UnknownCommitSuite {
  UnknownCommitOnMariaDbTest() {
    super(DatabaseKind.MARIADB, 1969);
  }
}
