package io.orderingengine.examples.demos;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Demo storage in a JDBC database. Each run uses its own table prefix, and drops its tables at the
 * end.
 */
final class DatabaseDemoStorage implements DemoStorage {
  /** The URL of an H2 file database that writes each commit before acknowledging it. */
  static final String H2_FILE = "jdbc:h2:async:./target/demo;WRITE_DELAY=0;QUERY_CACHE_SIZE=64";

  private static final int CONNECTIONS = 16;

  /** A field, because a logger loses its level when it is garbage collected. */
  private static final Logger VERSION_LOG = Logger.getLogger("io.orderingengine.version");

  private final String url;
  private final @Nullable String user;
  private final @Nullable String password;
  private final String prefix = "demo_" + UUID.randomUUID().toString().substring(0, 8) + "_";

  private DatabaseDemoStorage(String url, @Nullable String user, @Nullable String password) {
    this.url = url;
    this.user = user;
    this.password = password;
  }

  static DatabaseDemoStorage open(String url, @Nullable String user, @Nullable String password) {
    VERSION_LOG.setLevel(Level.OFF); // each engine's line would interrupt the demo's report
    var database = new DatabaseDemoStorage(url, user, password);
    try {
      DriverManager.getDriver(url);
      database.connect().close();
      try (HikariDataSource pool = database.pool()) {
        Schema.in(pool).tablePrefix(database.prefix).migrate();
      }
      return database;
    } catch (SQLException | StoreException refused) {
      throw new BadOptionException("jdbc.url", "cannot be used: " + refused.getMessage());
    }
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(url, user, password);
  }

  private HikariDataSource pool() {
    var config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setUsername(user);
    config.setPassword(password);
    config.setMaximumPoolSize(CONNECTIONS);
    return new HikariDataSource(config);
  }

  @Override
  public <R> R withEngine(Function<OrderingEngine, R> work) {
    try (HikariDataSource pool = pool();
        OrderingEngine engine =
            OrderingEngine.builder()
                .store(JdbiStore.of(pool).tablePrefix(prefix).build())
                .build()) {
      return work.apply(engine);
    }
  }

  @Override
  public String name() {
    try (Connection connection = connect()) {
      DatabaseMetaData database = connection.getMetaData();
      String version = database.getDatabaseProductVersion().split(" ", 2)[0];
      return database.getDatabaseProductName() + " " + version;
    } catch (SQLException lost) {
      throw new IllegalStateException(lost);
    }
  }

  /** Returns the table name with this run's prefix. */
  String table(String name) {
    return prefix + name;
  }

  /**
   * Drops this run's tables. It takes several passes, because a table cannot be dropped while a
   * foreign key references it.
   */
  @Override
  public void close() {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      List<String> tables = tables(connection);
      while (!tables.isEmpty()) {
        if (!tables.removeIf(table -> isDropped(table, statement))) {
          throw new IllegalStateException("These tables cannot be dropped: " + tables);
        }
      }
    } catch (SQLException lost) {
      throw new IllegalStateException("The tables " + prefix + "* cannot be dropped.", lost);
    }
  }

  private List<String> tables(Connection connection) throws SQLException {
    List<String> tables = new ArrayList<>();
    try (ResultSet found =
        connection
            .getMetaData()
            .getTables(connection.getCatalog(), connection.getSchema(), "%", null)) {
      while (found.next()) {
        String table = found.getString("TABLE_NAME");
        if (table.toLowerCase(Locale.ROOT).startsWith(prefix)
            && found.getString("TABLE_TYPE").endsWith("TABLE")) {
          tables.add(table);
        }
      }
    }
    return tables;
  }

  private static boolean isDropped(String table, Statement statement) {
    try {
      statement.execute("DROP TABLE " + table);
      return true;
    } catch (SQLException referredTo) {
      return false;
    }
  }
}
