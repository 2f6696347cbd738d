package com.example.wallet;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(
    named = "mysql.url",
    matches = ".+",
    disabledReason = "mvn verify got no mysql.url")
final class MySqlWalletTest extends WalletSuite {
  @Override
  String createDatabase() throws SQLException {
    String server = System.getProperty("mysql.url");
    String name = "wallet_" + UUID.randomUUID().toString().replace("-", "");
    try (Connection connection = DriverManager.getConnection(server);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE " + name);
    }
    return server.replaceFirst("/(?=\\?|$)", "/" + name);
  }
}
