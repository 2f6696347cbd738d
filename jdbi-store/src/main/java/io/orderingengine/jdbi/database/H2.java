package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.database.JoinSettings.Reads;
import io.orderingengine.jdbi.database.JoinSettings.WaitSlices;
import io.orderingengine.jdbi.sql.ArrayEncoding;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Batch;
import io.orderingengine.jdbi.sql.SqlStatement.Delete;
import io.orderingengine.jdbi.sql.SqlStatement.EachRow;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.spi.Grouping;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/** H2 2.3.232 or newer, in memory, in a file, or behind a server. */
public final class H2 implements Database {
  /**
   * The message for two sessions that create the same index at once. Its error code is not
   * specific.
   */
  private static final String MADE_TWICE = "object already exists";

  private static final int LOCK_TIMEOUT = 50_200;
  private static final int NO_ADMINISTRATOR = 90_040;
  private static final String ISOLATION =
      "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL ";

  /** A column of an item, as {@link Database#item} writes it. */
  private static final Pattern OF_ITEM = Pattern.compile("\\bd\\.(\\w+)");

  /**
   * In this order: deadlock, concurrent update, exclusive mode; broken or closed connection or
   * database; duplicate key, number out of range, table, index or constraint created concurrently;
   * lock timeout, cancelled statement.
   */
  private static final Map<SqlErrorKind, Set<Integer>> ERROR_KINDS =
      Map.of(
          SqlErrorKind.SERIALIZATION_FAILURE, Set.of(40_001, 90_131, 90_135),
          SqlErrorKind.UNREACHABLE, Set.of(90_007, 90_067, 90_098, 90_121),
          SqlErrorKind.GUARD_FAILED, Set.of(23_505, 22_003, 42_101, 42_111, 90_045),
          SqlErrorKind.TIMEOUT, Set.of(LOCK_TIMEOUT, 57_014));

  private final WriteLock writeLock;
  private final StatementCache statements = new StatementCache();

  /** Creates an H2 database whose settings are not known yet. */
  public H2() {
    this(WriteLock.NONE);
  }

  private H2(WriteLock writeLock) {
    this.writeLock = writeLock;
  }

  @Override
  public String folder() {
    return "h2";
  }

  @Override
  public Database check(Handle handle) throws SQLException {
    String path = H2Settings.check(handle);
    return path == null ? this : new H2(WriteLock.forFile(path));
  }

  @Override
  public String checks() {
    return "SELECT T.TABLE_NAME, T.CONSTRAINT_NAME, C.CHECK_CLAUSE"
        + " FROM INFORMATION_SCHEMA.CHECK_CONSTRAINTS AS C"
        + " JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS AS T"
        + " ON T.CONSTRAINT_SCHEMA = C.CONSTRAINT_SCHEMA AND T.CONSTRAINT_NAME = C.CONSTRAINT_NAME"
        + " WHERE C.CONSTRAINT_SCHEMA = ?";
  }

  @Override
  public Select<?> select(String expression, IdRange range, EachRow value) {
    String sql = "SELECT " + expression.formatted("?1", "?2");
    return new Select<>(sql, IdRange.COLUMNS, List.of(range), value);
  }

  /**
   * Returns an INSERT of a single row: in process, that is much cheaper than a join with arrays.
   */
  @Override
  public String insert(String table, List<? extends SqlColumn<?>> columns) {
    String values = String.join(", ", Collections.nCopies(columns.size(), "?"));
    return "INSERT INTO %s (%s) VALUES (%s)".formatted(table, SqlColumn.names(columns), values);
  }

  /** Returns an UPDATE of a single row, for the same reason. */
  @Override
  public String update(
      String table, List<? extends SqlColumn<?>> columns, String set, String guard) {
    List<String> names = columns.stream().map(SqlColumn::name).toList();
    String sql = "UPDATE %1$s AS t SET %2$s WHERE t.%3$s = d.%3$s AND %4$s";
    return OF_ITEM
        .matcher(sql.formatted(table, set, names.get(0), guard))
        .replaceAll(column -> "?" + (names.indexOf(column.group(1)) + 1));
  }

  /**
   * Uses an array for a single column. For several columns it reads row by row, because joins cost
   * more.
   */
  @Override
  public String from(String table, String join, List<? extends SqlColumn<?>> columns) {
    return columns.size() == 1
        ? ArrayEncoding.from(table, join, columns)
        : columns.stream()
            .map(column -> "t." + column.name() + " = ?")
            .collect(
                Collectors.joining(" AND ", " FROM " + table + " AS t" + join + " WHERE ", ""));
  }

  /**
   * H2 caches the result of a query until one of its tables changes, and in a race with a commit
   * may take an old result for the newest (H2 issues 3894 and 4208). It does not cache queries that
   * depend on the current time.
   */
  @Override
  public String fresh() {
    return " AND CURRENT_TIMESTAMP IS NOT NULL";
  }

  @Override
  public List<SqlStatement> next(String table, EachRow number) {
    String sql = "SELECT id FROM FINAL TABLE (INSERT INTO " + table + " (id) VALUES (DEFAULT))";
    return List.of(Select.of(sql, number));
  }

  /**
   * Takes the next number, as often as needed: a counter that is set could be set back by others.
   */
  @Override
  public List<SqlStatement> skip(String table, long number) {
    return List.of();
  }

  /**
   * Needs no transaction: each statement sees the latest commits, and idempotency keys are read
   * last.
   */
  @Override
  public List<Simple> beginRead(Timeouts timeouts) {
    return List.of();
  }

  @Override
  public List<Simple> beginSnapshot(Timeouts timeouts) {
    return List.of(new Simple(ISOLATION + "SNAPSHOT"), new Simple("BEGIN"));
  }

  @Override
  public List<Simple> endSnapshot() {
    return List.of(Simple.ROLLBACK, new Simple(ISOLATION + "READ COMMITTED"));
  }

  @Override
  public List<Simple> beginCommit(Timeouts timeouts) {
    return List.of(new Simple("BEGIN"));
  }

  /**
   * In memory, more threads would wait for H2's own monitors. On a file, a second lane would only
   * wait for the write lock.
   */
  @Override
  public Grouping grouping() {
    return Grouping.of(writeLock == WriteLock.NONE ? 3 : 1, 2_000);
  }

  /** Its timeout would stay in the session. */
  @Override
  public boolean cancelsQueries() {
    return false;
  }

  @Override
  public WriteLock writeLock() {
    return writeLock;
  }

  @Override
  public void send(Connection connection, Timeouts timeouts, List<? extends SqlStatement> steps)
      throws SQLException {
    for (SqlStatement each : steps) {
      long begin = System.nanoTime();
      try {
        send(connection, each);
      } catch (SQLException e) {
        if (e.getErrorCode() == LOCK_TIMEOUT && isEarly(connection, begin)) {
          Thread.currentThread().interrupt();
        }
        throw e;
      }
    }
  }

  private void send(Connection connection, SqlStatement each) throws SQLException {
    if (each instanceof Batch<?> batch) {
      statements.use(connection, each.sql(), kept -> send(kept, batch));
    } else {
      try (Statement statement = connection.createStatement()) {
        statement.execute(each.sql());
      }
    }
  }

  private static void send(PreparedStatement statement, Batch<?> batch) throws SQLException {
    if (batch instanceof Select<?> select) {
      read(statement, select);
    } else if (batch instanceof Delete<?> delete) {
      delete(statement, delete);
    } else if (write(statement, batch) != batch.items().size()) {
      throw SqlErrorKind.guard(null);
    }
  }

  private static <T> void read(PreparedStatement statement, Select<T> select) throws SQLException {
    if (select.columns().size() < 2) {
      ArrayEncoding.bind(statement, 1, select);
      take(statement, select);
    } else {
      for (T item : select.items()) {
        bind(statement, select.columns(), item);
        take(statement, select);
      }
    }
  }

  private static void delete(PreparedStatement statement, Delete<?> delete) throws SQLException {
    if (delete.columns().size() == 1) {
      ArrayEncoding.bind(statement, 1, delete);
      statement.executeUpdate();
    } else {
      write(statement, delete);
    }
  }

  private static void take(PreparedStatement statement, Select<?> select) throws SQLException {
    try (ResultSet results = statement.executeQuery()) {
      while (results.next()) {
        select.each().take(results);
      }
    }
  }

  /**
   * Writes row by row. H2's {@code executeBatch} does the same, but also goes on after a deadlock,
   * which has ended the transaction: the rest would be committed alone.
   */
  private static <T> int write(PreparedStatement statement, Batch<T> batch) throws SQLException {
    int rows = 0;
    for (T item : batch.items()) {
      bind(statement, batch.columns(), item);
      rows += statement.executeUpdate();
    }
    return rows;
  }

  private static <T> void bind(PreparedStatement statement, List<SqlColumn<T>> columns, T item)
      throws SQLException {
    int index = 1;
    for (SqlColumn<T> column : columns) {
      Object value = column.value().apply(item);
      Object argument = value instanceof Instant time ? time.atOffset(ZoneOffset.UTC) : value;
      statement.setObject(index++, argument);
    }
  }

  /**
   * Returns whether H2 reported a lock timeout too early. It does so when the waiting thread is
   * interrupted, and clears the interrupt flag.
   */
  private boolean isEarly(Connection connection, long begin) throws SQLException {
    return Duration.ofNanos(System.nanoTime() - begin).toMillis() < lockTimeout(connection);
  }

  private long lockTimeout(Connection connection) throws SQLException {
    var millis = new AtomicLong();
    statements.use(
        connection,
        "CALL LOCK_TIMEOUT()",
        call -> {
          try (ResultSet results = call.executeQuery()) {
            results.next();
            millis.set(results.getLong(1));
          }
        });
    return millis.get();
  }

  /**
   * Reads the settings each time: H2 keeps them in the session, where this costs next to nothing.
   * Setting them does cost: after each SET, all sessions parse their statements again.
   */
  @Override
  public Settings settings(Connection connection, Timeouts timeouts) throws SQLException {
    connection.setAutoCommit(true);
    int isolation = connection.getTransactionIsolation();
    long lockTimeout = lockTimeout(connection);
    long most = timeouts.lock().toMillis();
    if (isolation == Connection.TRANSACTION_READ_COMMITTED && lockTimeout <= most) {
      return () -> {};
    }
    set(connection, Connection.TRANSACTION_READ_COMMITTED, Math.min(lockTimeout, most));
    return () -> set(connection, isolation, lockTimeout);
  }

  private static void set(Connection connection, int isolation, long lockTimeout)
      throws SQLException {
    connection.setTransactionIsolation(isolation);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET LOCK_TIMEOUT " + lockTimeout);
    }
  }

  /**
   * Lets all other connections pause: H2 replaces a table to add a column, and two changes at once
   * leave foreign keys to a table that is gone. Only an administrator can do so; for others, one
   * process should upgrade alone.
   */
  @Override
  public Settings waitBriefly(Handle handle) {
    try {
      handle.execute("SET EXCLUSIVE 1");
      return () -> handle.execute("SET EXCLUSIVE 0");
    } catch (UnableToExecuteStatementException failure) {
      if (failure.getCause() instanceof SQLException refusal
          && refusal.getErrorCode() == NO_ADMINISTRATOR) {
        return () -> {};
      }
      throw failure;
    }
  }

  @Override
  public JoinSettings join(Handle handle, boolean isLockingQuery) throws SQLException {
    Connection connection = handle.getConnection();
    long found = lockTimeout(connection);
    var back = new Simple("SET LOCK_TIMEOUT " + found);
    Reads reads = Reads.at(connection.getTransactionIsolation());
    return new JoinSettings(
        () -> reads,
        timeouts -> List.of(new Simple("SET LOCK_TIMEOUT " + timeouts.lock().toMillis())),
        List.of(back),
        List.of(back),
        new WaitSlices(Duration.ofMillis(found), null));
  }

  /** H2 has no read-only transactions, so it accepts later writes. */
  @Override
  public void abort(Statement statement) throws SQLException {
    statement.execute("ROLLBACK");
  }

  @Override
  public SqlErrorKind errorKind(SQLException e) {
    return String.valueOf(e.getMessage()).contains(MADE_TWICE)
        ? SqlErrorKind.GUARD_FAILED
        : SqlErrorKind.of(e, e.getErrorCode(), ERROR_KINDS);
  }

  /**
   * Checks the error class: 22 is for data errors, 23 for constraint violations, 40 for conflicts.
   */
  @Override
  public boolean isRefusal(SQLException e) {
    int code = e.getErrorCode();
    int family = code / 1_000;
    return code == LOCK_TIMEOUT || family == 22 || family == 23 || family == 40;
  }
}
