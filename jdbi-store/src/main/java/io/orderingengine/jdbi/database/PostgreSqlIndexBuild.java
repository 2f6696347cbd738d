package io.orderingengine.jdbi.database;

import io.orderingengine.exception.StoreTimeoutException;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;

/**
 * Builds an index on a large table with {@code CONCURRENTLY}, so that sales continue. The scripts
 * omit that keyword, because migration tools run them in a transaction.
 *
 * <p>A concurrent build waits for all older snapshots, so it would deadlock with a process that
 * waits for it in the server. Other processes therefore poll. An interrupted build leaves an
 * invalid index, which the next attempt drops.
 */
final class PostgreSqlIndexBuild {
  private static final Pattern SINGLE_INDEX =
      Pattern.compile("CREATE INDEX IF NOT EXISTS (\\w+) ON (\\w+) [^;]*;\\s*");

  /** The table size up to which a plain build blocks writes for only milliseconds. */
  private static final long SMALL_TABLE_BYTES = 1 << 20;

  private static final Duration MAX_BUILD_TIME = Duration.ofHours(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final String IS_BUILDING =
      "SELECT TRUE FROM pg_stat_progress_create_index WHERE datname = current_database() AND relid = to_regclass(?)";

  private PostgreSqlIndexBuild() {}

  static void run(Handle handle, String part, MigrationSupport.UndoStack undo) throws SQLException {
    Matcher create = SINGLE_INDEX.matcher(part);
    if (!create.matches()) {
      return;
    }
    String index = create.group(1);
    String table = create.group(2);
    awaitOtherBuild(handle, table);
    Optional<Boolean> isValid =
        ask(handle, "SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass(?)", index);
    String isSmall = "SELECT pg_relation_size(to_regclass(?)) < " + SMALL_TABLE_BYTES;
    if (isValid.or(() -> ask(handle, isSmall, table)).orElseThrow()) {
      return;
    }
    disableTimeouts(handle, undo);
    try (Statement statement = handle.getConnection().createStatement()) {
      statement.setQueryTimeout((int) MAX_BUILD_TIME.toSeconds());
      if (isValid.isPresent()) {
        statement.execute("DROP INDEX CONCURRENTLY IF EXISTS " + index);
      }
      // Without IF NOT EXISTS, an index that another process has left invalid causes a retry.
      statement.execute(part.replace("IF NOT EXISTS", "CONCURRENTLY"));
    }
  }

  private static void awaitOtherBuild(Handle handle, String table) {
    long polls = MigrationSupport.MIGRATION_LOCK_TIMEOUT.dividedBy(POLL_INTERVAL);
    while (ask(handle, IS_BUILDING, table).isPresent()) {
      if (polls-- == 0) {
        throw new StoreTimeoutException("another process is still building an index on " + table);
      }
      LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2 * POLL_INTERVAL.toNanos()));
    }
  }

  private static Optional<Boolean> ask(Handle handle, String sql, String name) {
    return handle.select(sql, name).mapTo(Boolean.class).findFirst();
  }

  private static void disableTimeouts(Handle handle, MigrationSupport.UndoStack undo) {
    String set = "SELECT set_config(?, ?, false)";
    for (String name : List.of("statement_timeout", "lock_timeout", "transaction_timeout")) {
      String found =
          handle
              .select("SELECT COALESCE(current_setting(?, true), '0')", name)
              .mapTo(String.class)
              .one();
      if (!found.equals("0")) {
        handle.execute(set, name, "0");
        undo.add(() -> handle.execute(set, name, found));
      }
    }
  }
}
