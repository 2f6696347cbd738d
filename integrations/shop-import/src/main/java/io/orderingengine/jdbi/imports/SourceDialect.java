package io.orderingengine.jdbi.imports;

import java.sql.DatabaseMetaData;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/**
 * The SQL dialect of the source database: how to quote identifiers, and how to stream large results
 * without buffering them or timing out.
 *
 * @param quote the identifier quote string
 */
record SourceDialect(Kind kind, String quote) {
  private static final int FETCH_SIZE = 1_000;

  /**
   * Tells PostgreSQL's planner that the whole cursor will be read, and disables any configured
   * timeouts.
   */
  private static final String NO_LIMITS =
      """
      SELECT set_config(name, CASE name WHEN 'cursor_tuple_fraction' THEN '1' ELSE '0' END, true) FROM pg_settings
      WHERE name IN ('cursor_tuple_fraction', 'statement_timeout', 'idle_in_transaction_session_timeout', 'transaction_timeout')""";

  /**
   * Generates unique cursor names. A name cannot be reused, because a pooled connection caches each
   * statement's result columns.
   */
  private static final AtomicLong CURSORS = new AtomicLong();

  private static final String DAY = "86400";

  /**
   * The variables that limit how long MariaDB and MySQL wait for a client. Not every server has all
   * of them.
   */
  private static final List<String> TIMEOUT_VARIABLES =
      List.of(
          "net_write_timeout",
          "wait_timeout",
          "idle_transaction_timeout",
          "idle_readonly_transaction_timeout");

  /** The database products that need special handling. */
  enum Kind {
    POSTGRESQL,
    MARIADB,
    /** MySQL, or MariaDB accessed through MySQL's driver. */
    MYSQL,
    OTHER
  }

  static SourceDialect of(Handle handle) {
    String driver = handle.queryMetadata(DatabaseMetaData::getDriverName);
    Kind kind =
        Stream.of(Kind.values())
            .filter(each -> driver.toUpperCase(Locale.ROOT).startsWith(each.name()))
            .findFirst()
            .orElse(Kind.OTHER);
    return new SourceDialect(
        kind, handle.queryMetadata(DatabaseMetaData::getIdentifierQuoteString).strip());
  }

  /**
   * Quotes an identifier for the SQL that the import report suggests, and escapes it for a Java
   * string literal. All identifiers are quoted, because reserved words vary by database.
   */
  String suggested(String name) {
    return (quote + name + quote).replace("\"", "\\\"");
  }

  boolean isInnoDb() {
    return kind == Kind.MARIADB || kind == Kind.MYSQL;
  }

  /**
   * Begins a transaction on the handle, and streams the query's rows.
   *
   * @param sql a query without parameters
   */
  <T> Iterator<T> read(String sql, RowMapper<T> mapper, Handle handle) {
    handle.begin();
    if (kind != Kind.POSTGRESQL) {
      return handle
          .createQuery(sql)
          .setFetchSize(kind == Kind.MYSQL ? Integer.MIN_VALUE : FETCH_SIZE)
          .map(mapper)
          .iterator();
    }
    handle.createQuery(NO_LIMITS).mapTo(String.class).list();
    String cursor = "shop_rows_" + CURSORS.incrementAndGet();
    handle.execute("DECLARE " + cursor + " NO SCROLL CURSOR FOR " + sql);
    return Stream.generate(() -> fetch(cursor, mapper, handle))
        .takeWhile(rows -> !rows.isEmpty())
        .flatMap(List::stream)
        .iterator();
  }

  /**
   * Fetches from an explicit cursor, because with some settings the driver loads all rows at once.
   */
  private static <T> List<T> fetch(String cursor, RowMapper<T> mapper, Handle handle) {
    return handle.createQuery("FETCH " + FETCH_SIZE + " FROM " + cursor).map(mapper).list();
  }

  /**
   * Sets a MariaDB or MySQL session to the shop's time zone, and raises its timeouts so that the
   * session survives while other tables are read. Uses the zone's current offset if the server does
   * not support zone names.
   *
   * @return a statement that restores the settings, or "" for other databases
   */
  String prepare(ZoneId zone, Handle handle) {
    if (!isInnoDb()) {
      return "";
    }
    String names = TIMEOUT_VARIABLES.stream().collect(Collectors.joining("', '", "'", "'"));
    List<String[]> known =
        handle
            .createQuery("SHOW SESSION VARIABLES WHERE Variable_name IN (" + names + ")")
            .map((row, context) -> new String[] {row.getString(1), row.getString(2)})
            .list();
    String old = handle.createQuery("SELECT @@time_zone").mapTo(String.class).one();
    String before = set(old, known);
    known.forEach(setting -> setting[1] = DAY);
    try {
      handle.execute(set(zone.getId(), known));
    } catch (UnableToExecuteStatementException notKnown) {
      String offset = zone.getRules().getOffset(Instant.now()).getId();
      handle.execute(set(offset.replace("Z", "+00:00"), known));
    }
    return before;
  }

  private static String set(String zone, List<String[]> settings) {
    return settings.stream()
        .map(setting -> String.join(" = ", setting))
        .collect(Collectors.joining(", ", "SET time_zone = '" + zone + "', ", ""));
  }
}
