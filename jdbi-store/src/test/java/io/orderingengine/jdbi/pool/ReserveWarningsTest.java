package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.Waits;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the connection reserve logs background failures, which no caller sees. */
@Tag("everything")
class ReserveWarningsTest {
  private static final Logger LOGGER = Logger.getLogger("io.orderingengine.jdbi");

  private final SQLException injected = new SQLException("planted");
  private final List<LogRecord> warnings = new CopyOnWriteArrayList<>();
  private final AtomicInteger failures = new AtomicInteger();
  private volatile String failing = "";

  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord record) {
          if (record.getThrown() == injected) {
            warnings.add(record);
          }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  private final HikariDataSource pool =
      new HikariDataSource() {
        @Override
        public Connection getConnection() throws SQLException {
          failIn("getConnection");
          return JdbcProxy.of(
              Connection.class,
              super.getConnection(),
              (method, proceed) -> {
                Object result = proceed.call();
                failIn(method);
                return result;
              });
        }
      };

  private void failIn(String method) throws SQLException {
    if (method.equals(failing)) {
      failures.incrementAndGet();
      throw injected;
    }
  }

  @BeforeEach
  void open() {
    pool.setDataSource(H2Databases.inMemory());
    Schema.in(pool).migrate();
    LOGGER.addHandler(handler);
  }

  @AfterEach
  void close() {
    LOGGER.removeHandler(handler);
    pool.close();
  }

  @Test
  void failedRenewalsAreLoggedOnce() throws Exception {
    try (JdbiStore store = JdbiStore.of(pool).sameForAllThreads(true).build()) {
      Waits.await("the reserve is full")
          .until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 2);
      failing = "getConnection";
      Waits.await("two renewals have failed").until(() -> failures.get() >= 2);
      assertThat(store.reserveIds(1)).isPositive();
    }
    assertThat(warnings).hasSize(1);
  }

  @Test
  void failureToReturnConnectionIsLogged() {
    try (JdbiStore store = JdbiStore.of(pool).sameForAllThreads(true).build()) {
      assertThat(store.reserveIds(1)).isPositive();
      failing = "close";
    }
    assertThat(warnings).hasSize(1);
  }
}
