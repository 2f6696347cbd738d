package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.SingleConnectionPool;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs {@link UnknownCommitSuite} on H2, and adds a case in which the connection survives the
 * failure.
 */
@Tag("everything")
class UnknownCommitOnH2Test extends UnknownCommitSuite {
  UnknownCommitOnH2Test() {
    super(DatabaseKind.H2, 57_014);
  }

  /**
   * The failed commit may leave its transaction open on the reused connection. The store must not
   * mistake the uncommitted writes for committed ones.
   */
  @ParameterizedTest
  @EnumSource(Fault.class)
  void orderIsStoredOnceIfConnectionIsReusedAfterFailedCommit(Fault fault) throws SQLException {
    try (Connection connection = database.getConnection()) {
      Connection failing = JdbcProxy.executing(connection, this::execute);
      assertSoldOne(SingleConnectionPool.of(failing), fault);
    }
  }
}
