package io.orderingengine.benchmarks.database;

import io.orderingengine.benchmarks.shop.Implementation;
import java.util.Locale;
import java.util.Map;

/** The supported databases, with their vendor-specific SQL and driver settings. */
enum DatabaseVendor {
  H2(
      """
      SELECT setting_name, setting_value FROM information_schema.settings
      WHERE setting_name IN ('WRITE_DELAY', 'info.VERSION', 'CACHE_SIZE')""",
      "ANALYZE TABLE "),

  POSTGRESQL(
      """
      SELECT name, setting || COALESCE(unit, '') FROM pg_settings
      WHERE name IN ('fsync', 'synchronous_commit', 'full_page_writes', 'wal_sync_method',
        'shared_buffers', 'max_wal_size', 'server_version')""",
      "VACUUM (ANALYZE) "),

  MARIADB(
      """
      SHOW GLOBAL VARIABLES WHERE variable_name IN ('innodb_flush_log_at_trx_commit',
        'sync_binlog', 'log_bin', 'innodb_doublewrite', 'innodb_buffer_pool_size', 'version',
        'transaction_isolation')""",
      "ANALYZE TABLE "),

  MYSQL(MARIADB.settingsQuery, MARIADB.analyze);

  /** A query for the server settings that affect speed and durability. */
  final String settingsQuery;

  /** The prefix of the statement that updates a table's statistics. The table name is appended. */
  final String analyze;

  DatabaseVendor(String settingsQuery, String analyze) {
    this.settingsQuery = settingsQuery;
    this.analyze = analyze;
  }

  static DatabaseVendor of(String jdbcUrl) {
    return valueOf(jdbcUrl.split(":", 3)[1].toUpperCase(Locale.ROOT));
  }

  /** Returns the driver properties with which the JDBC or JPA baseline runs fastest. */
  Map<String, String> baselineDriverProperties(Implementation kind) {
    return switch (this) {
      case H2, MARIADB -> Map.of();
      case POSTGRESQL ->
          kind == Implementation.JPA
              ? Map.of("reWriteBatchedInserts", "true")
              : Map.of(
                  "prepareThreshold", "1",
                  "options", "-c plan_cache_mode=force_generic_plan");
      // Without useLocalTransactionState, the driver queries the server's state in every
      // transaction.
      case MYSQL ->
          Map.of(
              "useLocalSessionState",
              "true",
              "useLocalTransactionState",
              "true",
              "cachePrepStmts",
              "true",
              "allowMultiQueries",
              "true",
              "rewriteBatchedStatements",
              "true");
    };
  }
}
