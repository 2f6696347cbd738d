package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import org.junit.jupiter.api.Tag;

/** Runs {@link UnknownCommitSuite} on MySQL. */
@RequiresMySql
@Tag("everything")
class UnknownCommitOnMySqlTest extends UnknownCommitSuite {
  UnknownCommitOnMySqlTest() {
    super(DatabaseKind.MYSQL, 3024);
  }
}
