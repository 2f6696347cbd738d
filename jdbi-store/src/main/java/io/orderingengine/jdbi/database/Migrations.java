package io.orderingengine.jdbi.database;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** The differences between the databases in running migration scripts. Thread-safe. */
public abstract sealed class Migrations
    permits H2Migrations, InnoDbMigrations, PostgreSqlMigrations {
  /** How long one attempt waits for the migration of another process. */
  static final Duration OTHER_PROCESS = Duration.ofMinutes(9);

  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");

  Migrations() {}

  /** Returns the implementation for a database. */
  public static Migrations of(Database database) {
    if (database instanceof InnoDb) {
      return new InnoDbMigrations(database instanceof MariaDb);
    }
    if (database instanceof PostgreSql) {
      return new PostgreSqlMigrations();
    }
    if (database instanceof H2) {
      return new H2Migrations();
    }
    throw new IllegalArgumentException("no migrations for " + database.getClass().getName());
  }

  /** Lifts the session's limits on how long a statement or a transaction may run. */
  public abstract void liftTimeouts(Handle handle, Undo undo) throws SQLException;

  /** Locks out other processes that create or change the tables, if the database can. */
  public void lock(Handle handle, Prefix prefix, Undo undo) throws SQLException {}

  /** Prepares a transaction so that a part of a script takes linear time. */
  public void prepare(Handle handle, Prefix prefix, String part, Undo undo) throws SQLException {}

  /**
   * Returns the objects of all visible schemas that may depend on a column of the tables. Omits an
   * index or constraint that the database can adjust when it drops a column.
   */
  public abstract List<SchemaObject> objects(Handle handle, String schema) throws SQLException;

  /**
   * Returns whether the database replaces a table to add or drop a column, and then compiles the
   * views again.
   */
  public boolean replacesTables() {
    return false;
  }

  /**
   * Returns whether an INSERT without a column list may have fewer values than its table has
   * columns, and a SELECT INTO more values than variables.
   */
  public boolean acceptsShortLists() {
    return false;
  }

  static void logWaiting(Prefix prefix) {
    LOG.log(
        Level.INFO, "Waiting for another process to migrate the tables with the prefix " + prefix);
  }

  /**
   * Runs a query whose columns are the components of a {@link SchemaObject}.
   *
   * @param schema the value of each parameter
   */
  static List<SchemaObject> query(Handle handle, String sql, String schema) {
    Object[] arguments = sql.chars().filter(each -> each == '?').mapToObj(each -> schema).toArray();
    return handle.select(sql, arguments).map((row, context) -> SchemaObject.of(row)).list();
  }

  /** The changes to a session, which are undone in reverse order. Used by one thread. */
  public static final class Undo implements AutoCloseable {
    private final Deque<Database.Settings> changes = new ArrayDeque<>();

    public void add(Database.Settings original) {
      changes.push(original);
    }

    /** Undoes all changes, even if undoing one fails. */
    @Override
    public void close() throws SQLException {
      if (!changes.isEmpty()) {
        try {
          changes.pop().restore();
        } finally {
          close();
        }
      }
    }
  }
}
