package io.orderingengine.explorer.pairs;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.explorer.StoredRows;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * Two stores in one database. If they join, each call has its own transaction with the database's
 * default isolation. MySQL receives its statements one by one, so that a pause reaches every gap.
 */
final class DatabaseStage implements Stage, AutoCloseable {
  private static final ThreadLocal<Connection> TRANSACTION = new ThreadLocal<>();

  /** H2 names no blocker for an insert that waits for a unique key. */
  private static final String BLOCKED_IN_H2 =
      "SELECT 1 FROM INFORMATION_SCHEMA.SESSIONS WHERE BLOCKER_ID IS NOT NULL"
          + " OR EXECUTING_STATEMENT_START < DATEADD(MILLISECOND, -100, CURRENT_TIMESTAMP)";

  private final DatabaseKind kind;
  private final boolean joins;
  private final TestDatabase database;
  private final PausingConnections pausing;
  private final OrderingStore first;
  private final OrderingStore second;
  private StoredRows lastRows;

  DatabaseStage(DatabaseKind kind, boolean joins) {
    this.kind = kind;
    this.joins = joins;
    database = (kind.isMySql() ? DatabaseKind.MYSQL_PLAIN_URL : kind).take();
    pausing = new PausingConnections(database.dataSource(), database.prefix());
    first = open(pausing.dataSource());
    second = open(database.dataSource());
    lastRows = StoredRows.of(second);
  }

  private OrderingStore open(DataSource dataSource) {
    var builder =
        JdbiStore.of(dataSource)
            .sameForAllThreads(true)
            .tablePrefix(database.prefix())
            .switchMultiQueries(false)
            .lockTimeout(TestDatabase.LOCK_TIMEOUT);
    return (joins ? builder.joining(HostConnection.tracking(TRANSACTION::get)) : builder).build();
  }

  @Override
  public void reset(StoredRows rows, Pause pause) {
    TestSql.execute(
        database.dataSource(),
        Table.ALL.stream()
            .filter(table -> !lastRows.tables().get(table).isEmpty())
            .sorted(Comparator.comparingInt(table -> -table.ordinal()))
            .map(table -> "DELETE FROM " + database.prefix() + table.name())
            .toArray(String[]::new));
    rows.insertInto(second);
    pausing.pause = pause;
  }

  @Override
  public OrderingStore first() {
    return first;
  }

  @Override
  public OrderingStore second() {
    return second;
  }

  @Override
  public StoredRows rows() {
    lastRows = StoredRows.of(second);
    return lastRows;
  }

  /**
   * At InnoDB's REPEATABLE READ, the application must repeat a transaction whose snapshot is stale,
   * at most once for each other commit. A deadlock is not repeated, because one call per
   * transaction must not cause any.
   */
  @Override
  public Object run(OrderingStore store, Supplier<Object> call, int otherCommits) {
    if (!joins) {
      return call.get();
    }
    DataSource source = store.equals(first) ? pausing.dataSource() : database.dataSource();
    try {
      return inTransaction(source, call);
    } catch (HostTransactionLostException lost) {
      boolean isInnoDb = kind.isMySql() || kind == DatabaseKind.MARIADB;
      if (!isInnoDb || otherCommits == 0 || lost.getMessage().contains("Deadlock")) {
        throw lost;
      }
      return run(store, call, otherCommits - 1);
    }
  }

  private static Object inTransaction(DataSource source, Supplier<Object> call) {
    try (Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      TRANSACTION.set(connection);
      Object answer = call.get();
      connection.commit();
      return answer;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    } finally {
      TRANSACTION.remove();
    }
  }

  @Override
  public boolean isBlocked() {
    return switch (kind) {
      case H2 -> hasRows(BLOCKED_IN_H2);
      case POSTGRESQL ->
          hasRows("SELECT 1 FROM pg_locks WHERE NOT granted AND locktype <> 'advisory'");
      default -> isBlockedInInnoDb();
    };
  }

  private boolean hasRows(String query) {
    return !TestSql.query(database.dataSource(), query).isEmpty();
  }

  /** Reads the status report, because {@code INNODB_TRX} is cached. */
  private boolean isBlockedInInnoDb() {
    try (Connection connection = database.dataSource().getConnection();
        Statement statement = connection.createStatement();
        ResultSet status = statement.executeQuery("SHOW ENGINE INNODB STATUS")) {
      return status.next()
          && Pattern.compile("TRX HAS BEEN WAITING.*\n.*" + connection.getCatalog())
              .matcher(status.getString("Status"))
              .find();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    first.close();
    second.close();
    database.close();
  }

  @Override
  public String toString() {
    return kind + (joins ? ", joined" : "");
  }
}
