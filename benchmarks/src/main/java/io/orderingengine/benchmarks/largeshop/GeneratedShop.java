package io.orderingengine.benchmarks.largeshop;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.DatabaseServer;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.spi.Table;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Tables on PostgreSQL, MariaDB or MySQL that a script fills. They stay open until the JVM exits.
 */
record GeneratedShop(HikariDataSource pool) {

  /** Creates empty tables, and the table {@code numbers}, whose {@code n} is below the count. */
  static GeneratedShop open(String store, int count) throws IOException, SQLException {
    var pool = new HikariDataSource();
    var kind = StoreKind.valueOf(store.toUpperCase(Locale.ROOT));
    pool.setJdbcUrl(DatabaseServer.start(kind, BenchmarkSettings.read()).url());
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      DatabaseServer.dropTables(statement);
    }
    Schema.in(pool).migrate();

    var shop = new GeneratedShop(pool);
    shop.run(
        """
        DROP TABLE IF EXISTS plan, numbers;
        CREATE TABLE numbers (n INT PRIMARY KEY);
        INSERT INTO numbers VALUES (0)
        """);
    for (int rows = 1; rows < count; rows *= 2) {
      shop.run(
          "INSERT INTO numbers SELECT n + %1$s FROM numbers WHERE n + %1$s < %2$s"
              .formatted(rows, count));
    }
    return shop;
  }

  private boolean isPostgreSql() {
    return pool.getJdbcUrl().contains(":postgresql:");
  }

  /** Returns the SQL of a time that starts on a day, and grows with {@code n}. */
  String time(LocalDate day, int secondsPerNumber) {
    String sql =
        isPostgreSql()
            ? "TIMESTAMPTZ '%s 00:00:00+00' + %s * n * INTERVAL '1 second'"
            : "TIMESTAMP '%s 00:00:00' + INTERVAL %s * n SECOND";
    return sql.formatted(day, secondsPerNumber);
  }

  /** Runs a script, and updates the planner's statistics. */
  void fill(String script) throws SQLException {
    run(script);
    run(
        (isPostgreSql() ? "VACUUM ANALYZE " : "ANALYZE TABLE ")
            + Table.ALL.stream()
                .map(table -> "ordering_" + table.name())
                .collect(Collectors.joining(", ")));
  }

  private void run(String script) throws SQLException {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      for (String sql : script.split(";\n", -1)) {
        if (!sql.isBlank()) {
          statement.execute(sql);
        }
      }
    }
  }

  OrderingEngine engineAt(Instant now) {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(JdbiStore.of(pool).build())
        .clock(Clock.fixed(now, ZoneOffset.UTC))
        .build();
  }

  /** Fails the benchmark if a query has given a wrong answer. */
  static void expect(Object expected, Object actual) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException("expected " + expected + ", but was " + actual);
    }
  }
}
