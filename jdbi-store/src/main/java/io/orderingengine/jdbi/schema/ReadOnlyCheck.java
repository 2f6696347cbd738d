package io.orderingengine.jdbi.schema;

import io.orderingengine.jdbi.database.StoreTables;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jdbi.v3.core.Handle;

/** Determines whether a store counts as read-only, and logs the reason once. Thread-safe. */
public final class ReadOnlyCheck {
  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");

  private final AtomicBoolean hasLogged = new AtomicBoolean();

  /** Returns whether the server is read-only, or the user may insert into no table. */
  public boolean isReadOnly(Handle handle, StoreTables tables) throws SQLException {
    if (handle.createQuery(tables.database().readOnlyQuery()).mapTo(Boolean.class).one()) {
      logOnce("the server is a replica or is frozen");
      return true;
    }
    TableGrants grants = TableGrants.read(handle, tables);
    logIfReader(handle, tables, grants);
    return !grants.isWriter();
  }

  /** Logs the reason if the user may insert into no table. */
  public void logIfReader(Handle handle, StoreTables tables, TableGrants grants)
      throws SQLException {
    if (!grants.isWriter()) {
      logOnce(
          "the database user %s may insert into none of the tables (see docs/operations/databases.md#rights-per-table)"
              .formatted(String.join("@", tables.database().grantee(handle))));
    }
  }

  private void logOnce(String reason) {
    if (!hasLogged.getAndSet(true)) {
      LOG.log(
          Level.WARNING,
          "the store counts as read-only, because {0}. While that lasts, commands fail, and this"
              + " process neither starts maintenance by itself nor switches events on",
          reason);
    }
  }
}
