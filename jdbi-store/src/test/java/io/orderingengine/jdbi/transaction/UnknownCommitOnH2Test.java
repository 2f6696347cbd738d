package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.SingleConnectionPool;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commits on H2 with an unknown outcome, including on connections that survive. */
@Tag("everything")
class UnknownCommitOnH2Test extends UnknownCommitSuite {
  UnknownCommitOnH2Test() {
    super(H2Databases.inMemory(), 57_014);
  }

  /** A transaction that is still open on the connection must not be taken for committed. */
  @ParameterizedTest
  @EnumSource(Fault.class)
  void onTheOnlyConnection(Fault fault) throws SQLException {
    try (Connection connection = database.getConnection()) {
      Connection failing = JdbcProxy.executing(connection, this::execute);
      assertSoldOne(SingleConnectionPool.lending(failing), fault);
    }
  }
}
