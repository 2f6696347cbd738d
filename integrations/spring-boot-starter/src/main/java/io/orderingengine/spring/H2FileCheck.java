package io.orderingengine.spring;

import java.lang.System.Logger.Level;
import javax.sql.DataSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Detects a file-based H2 database, on which the engine cannot join the application's transactions.
 */
final class H2FileCheck {
  private H2FileCheck() {}

  /**
   * If the database is an H2 file, logs that {@code @Transactional} methods cannot call the engine.
   */
  static void logIfFileDatabase(DataSource dataSource) {
    var database = new JdbcTemplate(dataSource);
    ConnectionCallback<String> name =
        connection -> connection.getMetaData().getDatabaseProductName();
    if ("H2".equals(database.execute(name))
        && database.queryForObject("SELECT DATABASE_PATH()", String.class) != null) {
      System.getLogger("io.orderingengine.spring")
          .log(
              Level.INFO,
              "the database is an H2 file, so @Transactional methods cannot call the ordering"
                  + " engine: call it after them, or use H2 in memory or another database");
    }
  }
}
