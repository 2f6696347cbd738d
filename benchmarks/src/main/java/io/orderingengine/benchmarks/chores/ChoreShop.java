package io.orderingengine.benchmarks.chores;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.DatabaseServer;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Properties;

/**
 * An engine with events on empty tables, and a connection to them for plain SQL. Both stay open
 * until the JVM exits.
 */
record ChoreShop(OrderingEngine engine, Connection plain) {
  /** Starts the server of a {@link StoreKind}, which is named in lower case. */
  static ChoreShop open(String store) throws IOException, SQLException {
    var kind = StoreKind.valueOf(store.toUpperCase(Locale.ROOT).replace('-', '_'));
    String url = DatabaseServer.start(kind, BenchmarkSettings.read()).url();
    var batching = new Properties();
    batching.put(
        url.contains(":postgresql:") ? "reWriteBatchedInserts" : "rewriteBatchedStatements",
        "true");
    Connection plain = DriverManager.getConnection(url, batching);
    try (Statement statement = plain.createStatement()) {
      DatabaseServer.dropTables(statement);
    }
    plain.setAutoCommit(false);
    var config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setMaximumPoolSize(BenchmarkSettings.read().pool());
    var pool = new HikariDataSource(config);
    Schema.in(pool).migrate();
    return new ChoreShop(
        OrderingEngine.builder()
            .manualMaintenance()
            .events(true)
            .store(JdbiStore.of(pool).build())
            .build(),
        plain);
  }

  void requireCleanAudit() {
    var report = engine.audit();
    if (!report.isClean()) {
      throw new IllegalStateException("the audit has found " + report.drifts());
    }
  }
}
