package io.orderingengine.jdbi.database.h2;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.JoinedStepSettings;
import io.orderingengine.jdbi.database.JoinedStepSettings.LockWaitSlices;
import io.orderingengine.jdbi.database.JoinedStepSettings.ReadVisibility;
import io.orderingengine.jdbi.database.MigrationSupport;
import io.orderingengine.jdbi.database.SqlErrorClassifier;
import io.orderingengine.jdbi.database.SqlErrorKind;
import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.database.WriteLock;
import io.orderingengine.jdbi.sql.ArrayEncoding;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Batch;
import io.orderingengine.jdbi.sql.SqlStatement.Delete;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.spi.Grouping;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/** Support for H2 2.3.232 or newer, whether in memory, in a file or in server mode. */
public final class H2 implements Database {
  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");

  private static final int ADMIN_RIGHTS_REQUIRED = 90_040;
  private static final String ISOLATION =
      "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL ";

  private static final SqlSyntax SYNTAX = new H2Syntax();
  private static final SqlErrorClassifier ERRORS = new H2ErrorClassifier();

  private final WriteLock writeLock;
  private final StatementCache statements = new StatementCache();

  /** Creates an instance that has not inspected the database's settings yet. */
  public H2() {
    this(WriteLock.NONE);
  }

  private H2(WriteLock writeLock) {
    this.writeLock = writeLock;
  }

  @Override
  public SqlSyntax syntax() {
    return SYNTAX;
  }

  @Override
  public SqlErrorClassifier errors() {
    return ERRORS;
  }

  @Override
  public MigrationSupport migrations() {
    return new H2MigrationSupport();
  }

  @Override
  public String scriptFolder() {
    return "h2";
  }

  @Override
  public Database check(Handle handle) throws SQLException {
    String path = H2SettingsCheck.check(handle);
    return path == null ? this : new H2(WriteLock.forFile(path));
  }

  @Override
  public boolean isInMemory() {
    return writeLock == WriteLock.NONE;
  }

  @Override
  public void warnAboutJoining(Handle handle) {
    if (writeLock != WriteLock.NONE) {
      LOG.log(
          Level.WARNING,
          "the ordering engine cannot join transactions on an H2 file, so a command inside one of"
              + " your transactions will throw: call the engine outside of them, or use H2 in"
              + " memory or another database");
    }
  }

  @Override
  public String readOnlyQuery() {
    return "SELECT READONLY()";
  }

  @Override
  public String checkConstraintsQuery() {
    return "SELECT T.TABLE_NAME, T.CONSTRAINT_NAME, C.CHECK_CLAUSE"
        + " FROM INFORMATION_SCHEMA.CHECK_CONSTRAINTS AS C"
        + " JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS AS T"
        + " ON T.CONSTRAINT_SCHEMA = C.CONSTRAINT_SCHEMA AND T.CONSTRAINT_NAME = C.CONSTRAINT_NAME"
        + " WHERE C.CONSTRAINT_SCHEMA = ?";
  }

  /** Lists tables only for an administrator, because H2 hides the rights from other users. */
  @Override
  public String rightsQuery(Handle handle) {
    String user = grantee(handle).get(0);
    // Reads the columns by position, because OLD_INFORMATION_SCHEMA gives them other names.
    boolean isAdmin =
        handle
            .createQuery("SELECT * FROM INFORMATION_SCHEMA.USERS")
            .map((row, context) -> user.equalsIgnoreCase(row.getString(1)) && row.getBoolean(2))
            .list()
            .contains(true);
    return "SELECT TABLE_NAME, TRUE, TRUE, TRUE, TRUE FROM INFORMATION_SCHEMA.TABLES"
        + " WHERE TABLE_SCHEMA = CURRENT_SCHEMA AND TABLE_NAME ILIKE ? AND "
        + isAdmin;
  }

  /**
   * Returns no statements, because reads on H2 need no transaction. The store reads a command's
   * rows with one statement, which has its own snapshot.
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
  public List<Simple> beginWrite(Timeouts timeouts) {
    return List.of(new Simple("BEGIN"));
  }

  /**
   * Uses three commit threads for an in-memory database, because more threads would contend for
   * H2's internal monitors. Uses one thread for a file database, because a second thread would only
   * wait for the write lock.
   */
  @Override
  public Grouping grouping() {
    return Grouping.of(writeLock == WriteLock.NONE ? 3 : 1, 2_000);
  }

  /** Returns false: H2's query timeout is per session and would leak into the pool. */
  @Override
  public boolean supportsQueryTimeout() {
    return false;
  }

  /** Returns false: embedded H2 has no socket, and H2's driver cannot abort a connection. */
  @Override
  public boolean needsConnectionGuard() {
    return false;
  }

  /** Returns false: H2 compares the values of a row, and not its versions. */
  @Override
  public boolean detectsNewerGuards() {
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
        if (e.getErrorCode() == H2ErrorClassifier.LOCK_TIMEOUT
            && isPrematureTimeout(connection, begin)) {
          Thread.currentThread().interrupt();
        }
        throw e;
      }
    }
  }

  private void send(Connection connection, SqlStatement each) throws SQLException {
    if (each instanceof Select<?> select && select.columns().isEmpty()) {
      // Its values are part of its text, so it would fill the cache.
      try (PreparedStatement statement = connection.prepareStatement(select.sql())) {
        executeQuery(statement, select);
      }
    } else if (each instanceof Batch<?> batch) {
      statements.use(connection, each.sql(), cached -> send(cached, batch));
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
      throw SqlErrorKind.guardFailure(null);
    }
  }

  private static <T> void read(PreparedStatement statement, Select<T> select) throws SQLException {
    if (select.columns().size() < 2 || select.sql().contains(" FROM UNNEST(")) {
      ArrayEncoding.bind(statement, 1, select);
      executeQuery(statement, select);
    } else {
      for (T item : select.items()) {
        bind(statement, select.columns(), item);
        executeQuery(statement, select);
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

  private static void executeQuery(PreparedStatement statement, Select<?> select)
      throws SQLException {
    try (ResultSet results = statement.executeQuery()) {
      while (results.next()) {
        select.each().take(results);
      }
    }
  }

  /**
   * Executes the statement once per item, and returns the total row count. H2's {@code
   * executeBatch} is unsafe: it continues after a deadlock has rolled back the transaction, so only
   * the remaining rows would be committed.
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
   * Returns whether H2 reported a lock timeout before the timeout had elapsed. That happens when
   * the waiting thread is interrupted, and H2 then clears the interrupt flag.
   */
  private boolean isPrematureTimeout(Connection connection, long begin) throws SQLException {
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
   * Changes the isolation level and lock timeout only if necessary. Reading them is almost free in
   * H2, but each SET makes all sessions parse their statements again.
   */
  @Override
  public SavedSettings configure(Connection connection, Timeouts timeouts) throws SQLException {
    connection.setAutoCommit(true);
    int isolation = connection.getTransactionIsolation();
    long lockTimeout = lockTimeout(connection);
    long maxLockTimeout = timeouts.lock().toMillis();
    if (isolation == Connection.TRANSACTION_READ_COMMITTED && lockTimeout <= maxLockTimeout) {
      return () -> {};
    }
    set(connection, Connection.TRANSACTION_READ_COMMITTED, Math.min(lockTimeout, maxLockTimeout));
    return () -> set(connection, isolation, lockTimeout);
  }

  private static void set(Connection connection, int isolation, long lockTimeout)
      throws SQLException {
    connection.setTransactionIsolation(isolation);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET LOCK_TIMEOUT " + lockTimeout);
    }
  }

  /** Returns whether H2 has refused a connection because of {@link #limitDdlLockWait}. */
  public static boolean isInExclusiveMode(SQLException e) {
    return Stream.<Throwable>iterate(
            e, Objects::nonNull, Throwable::getCause) // a pool may wrap the error
        .limit(10)
        .anyMatch(
            cause ->
                cause instanceof SQLException error
                    && error.getErrorCode() == H2ErrorClassifier.EXCLUSIVE_MODE);
  }

  /**
   * Enables exclusive mode, which pauses all other connections. H2 adds a column by replacing the
   * table, and two concurrent changes can leave foreign keys that point to a dropped table.
   * Exclusive mode requires admin rights; without them, only one process should run the upgrade.
   */
  @Override
  public SavedSettings limitDdlLockWait(Handle handle) {
    try {
      handle.execute("SET EXCLUSIVE 1");
      return () -> handle.execute("SET EXCLUSIVE 0");
    } catch (UnableToExecuteStatementException failure) {
      if (failure.getCause() instanceof SQLException error
          && error.getErrorCode() == ADMIN_RIGHTS_REQUIRED) {
        return () -> {};
      }
      throw failure;
    }
  }

  @Override
  public JoinedStepSettings joinedSettings(Handle handle, boolean isLockingQuery)
      throws SQLException {
    Connection connection = handle.getConnection();
    long original = lockTimeout(connection);
    var restore = new Simple("SET LOCK_TIMEOUT " + original);
    ReadVisibility reads = ReadVisibility.at(connection.getTransactionIsolation());
    return new JoinedStepSettings(
        () -> reads,
        timeouts -> List.of(new Simple("SET LOCK_TIMEOUT " + timeouts.lock().toMillis())),
        List.of(restore),
        List.of(restore),
        new LockWaitSlices(Duration.ofMillis(original), null));
  }

  /**
   * Rolls back the transaction. Later writes still succeed, because H2 has no read-only
   * transactions.
   */
  @Override
  public void abort(Statement statement) throws SQLException {
    statement.execute("ROLLBACK");
  }
}
