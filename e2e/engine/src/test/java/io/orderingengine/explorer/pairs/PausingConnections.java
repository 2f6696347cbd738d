package io.orderingengine.explorer.pairs;

import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.TestSql;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/**
 * Connections that report to a {@link Pause} each commit, and each statement that names a table.
 *
 * <p>PostgreSQL receives several statements together, so the pause between two of them must be on
 * the server. A further statement is inserted there, which waits for an advisory lock. A table lock
 * would miss most gaps: it cannot be taken once the transaction has read the table.
 */
final class PausingConnections {
  private static final AtomicInteger LOCKS = new AtomicInteger(1_000_000);

  private final DataSource pool;
  private final String prefix;
  volatile Pause pause = new Pause(-1);

  PausingConnections(DataSource pool, String prefix) {
    this.pool = pool;
    this.prefix = prefix;
  }

  DataSource dataSource() {
    return JdbcProxy.of(
        DataSource.class,
        pool,
        (method, proceed) ->
            method.equals("getConnection") ? pausing((Connection) proceed.call()) : proceed.call());
  }

  private Connection pausing(Connection connection) {
    Connection executing =
        JdbcProxy.executing(
            connection,
            (sql, proceed) -> {
              stopBefore(sql.split(";", -1)[0]);
              return proceed.call();
            });
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          stopBefore(method.getName());
          return method.getName().equals("prepareStatement") && arguments.length == 1
              ? prepare(executing, (String) arguments[0])
              : Rehearsal.invoke(executing, method, arguments);
        };
    return (Connection)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Connection.class}, handler);
  }

  private boolean stopsAt(String sql) {
    return (sql.contains(prefix) || sql.strip().equalsIgnoreCase("commit")) && pause.isNext();
  }

  private void stopBefore(String sql) {
    if (stopsAt(sql)) {
      pause.stop(sql);
    }
  }

  private PreparedStatement prepare(Connection connection, String sql) throws SQLException {
    List<String> parts = new ArrayList<>(List.of(sql.split(";")));
    for (int i = 1; i < parts.size(); i++) {
      if (stopsAt(parts.get(i))) {
        int lock = LOCKS.incrementAndGet();
        String next = parts.get(i).strip();
        parts.add(i, "SELECT pg_advisory_xact_lock(" + lock + ")");
        return holding(connection.prepareStatement(String.join(";", parts)), i, lock, next);
      }
    }
    return connection.prepareStatement(sql);
  }

  /** Holds the lock while the statements run, and skips the result of the inserted statement. */
  private PreparedStatement holding(PreparedStatement all, int inserted, int lock, String next) {
    var results = new AtomicInteger();
    return JdbcProxy.of(
        PreparedStatement.class,
        all,
        (method, proceed) -> {
          if (method.equals("getMoreResults") && results.incrementAndGet() == inserted) {
            all.getMoreResults();
          }
          if (!method.equals("execute")) {
            return proceed.call();
          }
          var executed = new CompletableFuture<Void>();
          Connection holder = pool.getConnection();
          execute(holder, "SELECT pg_advisory_lock(" + lock + ")");
          var held =
              CompletableFuture.runAsync(() -> hold(holder, lock, executed, next), Race.THREADS);
          try {
            return proceed.call();
          } finally {
            executed.complete(null);
            held.join();
          }
        });
  }

  private void hold(Connection holder, int lock, CompletableFuture<Void> executed, String next) {
    String waiting = "SELECT 1 FROM pg_locks WHERE NOT granted AND objid = " + lock;
    try (holder) {
      if (Pause.await(
          executed, () -> !TestSql.query(pool, waiting).isEmpty(), Duration.ofMinutes(1))) {
        pause.stop(next);
      }
      execute(holder, "SELECT pg_advisory_unlock(" + lock + ")");
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
