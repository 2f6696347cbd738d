package io.orderingengine.jdbi;

import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.database.Migrations;
import io.orderingengine.jdbi.database.Migrations.Undo;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.transaction.Sessions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.jdbi.v3.core.Handle;

/** Creates the tables, or upgrades them while the shop is open. Used once, by one thread. */
final class Installation {
  /**
   * How long a change waits for a table that is in use. Whoever uses the table after us waits as
   * long as we do.
   */
  private static final Duration GLANCE = Duration.ofMillis(300);

  /**
   * The wait in the second attempt, and in a closed shop: PostgreSQL cancels an automatic VACUUM
   * once it has blocked a statement for 1 s.
   */
  private static final Duration VACUUM = Duration.ofMillis(1_200);

  /** The network timeout. One statement may convert all orders of a shop. */
  private static final Duration LONGEST_STATEMENT = Duration.ofDays(1);

  private static final int ATTEMPTS = 20;
  private static final int REFUSALS = 4;
  private static final long PAUSE = Duration.ofMillis(200).toNanos();

  /** Before an upgrade of older tables, the shop is closed. */
  private static final int OPEN_FROM = 5;

  private final StoreTables tables;
  private final List<Script> scripts;
  private final boolean foreignKeys;
  private final Function<Duration, Sessions> sessions;
  private final Versions versions;
  private final Migrations migrations;
  private final UpgradeLog log;

  /**
   * Creates an installation.
   *
   * @param scripts all scripts, oldest first
   * @param sessions opens sessions with a lock timeout
   */
  Installation(
      StoreTables tables,
      List<Script> scripts,
      boolean foreignKeys,
      Function<Duration, Sessions> sessions) {
    this.tables = tables;
    this.scripts = scripts;
    this.foreignKeys = foreignKeys;
    this.sessions = sessions;
    versions = new Versions(tables, scripts);
    migrations = Migrations.of(tables.database());
    log = new UpgradeLog(tables.prefix());
  }

  /** Runs the scripts that the tables have not had. */
  void run() {
    if (patiently(attempt -> recordedVersion()) >= versions.newest()) {
      return;
    }
    int found = patiently(attempt -> exclusively(Schema.PATIENCE, this::createOrInspect));
    if (found > 0 && found < versions.newest()) {
      log.started(found, versions.newest());
    }
    for (Script script : scripts) {
      if (script.version() > Math.max(found, 1)) {
        upgrade(script, found >= OPEN_FROM);
      }
    }
    log.finished();
  }

  private int recordedVersion() {
    return sessions
        .apply(Schema.PATIENCE)
        .with(
            handle -> {
              tables.database().check(handle);
              return versions.read(handle);
            });
  }

  /**
   * Creates the tables of the first version if there are none, or else checks that they can be
   * upgraded. Returns the version before that. If the database has no lock, all processes run the
   * same repeatable statements and retry after conflicts.
   */
  private int createOrInspect(Handle handle, Undo undo) throws SQLException {
    int version = versions.readOrRestore(handle);
    if (version == 0) {
      execute(handle, scripts.get(0).sql(tables.prefix(), foreignKeys));
    } else if (version < versions.newest()) {
      DependentObjects.requireUnharmed(handle, tables, scripts, version);
    }
    return version;
  }

  /** Changes one table at a time, so that nobody waits for more than one. */
  private void upgrade(Script script, boolean isShopOpen) {
    List<String> parts = script.parts(tables.prefix(), foreignKeys);
    for (int i = 0; i < parts.size(); i++) {
      String part = parts.get(i);
      log.part(script.version(), i + 1, parts.size());
      patiently(
          attempt ->
              exclusively(
                  isShopOpen && attempt != 2 ? GLANCE : VACUUM,
                  (handle, undo) -> change(handle, undo, script.version(), part)));
      LockSupport.parkNanos(isShopOpen ? PAUSE : 0); // for those who have waited
    }
  }

  /** Runs a part of a script, unless another process has finished the upgrade to this version. */
  private int change(Handle handle, Undo undo, int version, String part) throws SQLException {
    undo.add(tables.database().waitBriefly(handle));
    if (versions.read(handle) >= version) {
      return 0;
    }
    migrations.prepare(handle, tables.prefix(), part, undo);
    return execute(handle, part);
  }

  /**
   * Runs the statements of a script up to the first that fails. Drivers go on with the rest of a
   * batch, and some databases commit each change of tables: the last statement would note a version
   * whose tables are not there.
   */
  private int execute(Handle handle, String script) throws SQLException {
    List<String> statements = handle.createScript(script).getStatements();
    try (Statement statement = handle.getConnection().createStatement()) {
      if (tables.database().cancelsQueries()) {
        statement.setQueryTimeout(0); // a pool may have set a default
      }
      for (int i = 0; i < statements.size(); i++) {
        log.statement(i + 1, statements.size(), statements.get(i));
        statement.execute(statements.get(i));
      }
    }
    return statements.size();
  }

  /** Work that may change the settings of its session. */
  @FunctionalInterface
  private interface Step {
    int run(Handle handle, Undo undo) throws SQLException;
  }

  /**
   * Runs a step in a transaction that locks out the installations of other processes, without the
   * timeouts that the application has chosen for short statements.
   *
   * @param wait the lock timeout for tables
   */
  private int exclusively(Duration wait, Step step) {
    return sessions
        .apply(wait)
        .inTransaction(
            handle -> {
              try (var undo = new Undo()) {
                liftNetworkTimeout(handle.getConnection(), undo);
                migrations.liftTimeouts(handle, undo);
                migrations.lock(handle, tables.prefix(), undo);
                return step.run(handle, undo);
              }
            });
  }

  private static void liftNetworkTimeout(Connection connection, Undo undo) throws SQLException {
    int found = connection.getNetworkTimeout();
    connection.setNetworkTimeout(Runnable::run, Math.toIntExact(LONGEST_STATEMENT.toMillis()));
    undo.add(() -> connection.setNetworkTimeout(Runnable::run, found));
  }

  /**
   * Repeats work after conflicts and timeouts, with growing pauses. A statement may also be refused
   * because another process has just made the same change; then it soon finds nothing to do. If it
   * is refused for good, the first reason counts: later ones may be its consequences.
   *
   * @param work gets the number of the attempt, from 1
   */
  private int patiently(IntUnaryOperator work) {
    DatabaseException refusal = null;
    int refusals = 0;
    for (int attempt = 1; ; attempt++) {
      try {
        return work.applyAsInt(attempt);
      } catch (StoreException failure) {
        if (refusal == null && failure instanceof DatabaseException first) {
          refusal = first;
        }
        boolean mayPass = refusal == null || failure instanceof StoreTimeoutException;
        refusals += mayPass ? 0 : 1;
        if (refusals == REFUSALS || attempt == ATTEMPTS) {
          throw refusal == null ? failure : refusal;
        }
        log.retrying(failure);
      }
      LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(PAUSE * attempt));
    }
  }
}
