package com.example.shop;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/**
 * Runs the suite on the MySQL server at {@code mysql.url}. Skipped if that system property is not
 * set.
 */
@EnabledIfSystemProperty(
    named = "mysql.url",
    matches = ".+",
    disabledReason = "mvn verify got no mysql.url")
class MySqlTests extends JpaShopSuite {
  @DynamicPropertySource
  static void create(DynamicPropertyRegistry properties) throws SQLException {
    String url = createDatabase();
    properties.add("spring.datasource.url", () -> url);
  }

  /** Creates an empty database, and returns its URL. */
  static String createDatabase() throws SQLException {
    String server = System.getProperty("mysql.url");
    String name = "shop_" + UUID.randomUUID().toString().replace("-", "");
    try (Connection connection = DriverManager.getConnection(server);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE " + name);
    }
    return server.replaceFirst("/(?=\\?|$)", "/" + name);
  }

  @Override
  void killSession(JdbcTemplate database) {
    Long id = database.queryForObject("SELECT CONNECTION_ID()", Long.class);
    String kill = "KILL " + id;
    CompletableFuture.runAsync(() -> database.execute(kill)).join();
  }
}
