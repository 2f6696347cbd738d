package io.orderingengine.jdbi;

import io.orderingengine.jdbi.database.H2;
import io.orderingengine.jdbi.database.Prefix;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The newest version of each database, for tests that are the same on all of them. */
enum EachDatabase {
  H2,
  POSTGRESQL,
  MARIADB,
  /** Only if a server is given. */
  MYSQL,
  /** The same without several statements in one trip. */
  MYSQL_ONE_BY_ONE;

  /** Those that are wanted, which are all unless {@code tests.databases} names some. */
  static Stream<EachDatabase> present() {
    String wanted = System.getProperty("tests.databases");
    return Arrays.stream(values())
        .filter(each -> wanted == null || List.of(wanted.split(",")).contains(each.name()))
        .filter(each -> !each.isMySql() || MySqlServer.isPresent());
  }

  boolean isMySql() {
    return this == MYSQL || this == MYSQL_ONE_BY_ONE;
  }

  TestDatabase take() {
    return switch (this) {
      case H2 -> H2Databases.IN_MEMORY.take();
      case POSTGRESQL -> OnPostgreSql.DATABASES.take();
      case MARIADB -> OnMariaDb.DATABASES.take();
      case MYSQL, MYSQL_ONE_BY_ONE -> mySql().databases.take();
    };
  }

  /** Returns a data source for tables with a new prefix. */
  DataSource dataSource() {
    return switch (this) {
      case H2 -> H2Databases.inMemory();
      case POSTGRESQL -> PostgreSqlServer.NEWEST.dataSource();
      case MARIADB -> MariaDbServer.NEWEST.dataSource();
      case MYSQL, MYSQL_ONE_BY_ONE -> mySql().dataSource;
    };
  }

  /** Creates an empty database for one test. */
  DataSource newDatabase() {
    return switch (this) {
      case H2 -> H2Databases.inMemory();
      case POSTGRESQL -> PostgreSqlServer.NEWEST.newDatabase();
      case MARIADB -> MariaDbServer.NEWEST.newDatabase();
      case MYSQL -> MySqlServer.newDatabase();
      case MYSQL_ONE_BY_ONE -> MySqlServer.dataSource(MySqlServer.oneByOne(MySqlServer.newUrl()));
    };
  }

  /** Returns the URL of the server's tables for another process. */
  String url() {
    return switch (this) {
      case H2 -> throw new UnsupportedOperationException("H2 in memory has one process");
      case POSTGRESQL -> PostgreSqlServer.NEWEST.url();
      case MARIADB -> MariaDbServer.NEWEST.url();
      case MYSQL, MYSQL_ONE_BY_ONE -> mySql().url;
    };
  }

  /** Returns a data source for a URL of any database. */
  static DataSource at(String url) {
    if (url.startsWith("jdbc:h2:")) {
      return H2Databases.dataSource(url.substring("jdbc:h2:".length()));
    }
    if (url.startsWith("jdbc:mariadb:")) {
      return MariaDbServer.dataSource(url);
    }
    if (url.startsWith("jdbc:mysql:")) {
      return MySqlServer.dataSource(url);
    }
    var dataSource = new PGSimpleDataSource();
    dataSource.setURL(url);
    return dataSource;
  }

  /** Ends a connection as an administrator does. */
  void kill(Connection connection, DataSource database) throws Exception {
    String session =
        only(
            connection,
            switch (this) {
              case H2 -> "SELECT SESSION_ID()";
              case POSTGRESQL -> "SELECT pg_backend_pid()";
              case MARIADB, MYSQL, MYSQL_ONE_BY_ONE -> "SELECT CONNECTION_ID()";
            });
    String kill =
        switch (this) {
          case H2 -> "CALL ABORT_SESSION(" + session + ")";
          case POSTGRESQL -> "SELECT pg_terminate_backend(" + session + ", 10000)";
          case MARIADB, MYSQL, MYSQL_ONE_BY_ONE -> "KILL " + session;
        };
    try (Connection other = database.getConnection();
        Statement statement = other.createStatement()) {
      statement.execute(kill);
      if (this == MARIADB || isMySql()) {
        String left = "SELECT COUNT(*) FROM INFORMATION_SCHEMA.PROCESSLIST WHERE ID = " + session;
        Polling.until("the connection is gone", () -> only(other, left).equals("0"));
      }
    }
  }

  private static String only(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet results = statement.executeQuery(query)) {
      results.next();
      return results.getString(1);
    }
  }

  /** Returns an unused table prefix. */
  String newPrefix() {
    return this == H2 ? Prefix.DEFAULT.value() : TestDatabase.newPrefix();
  }

  private static final class OnPostgreSql {
    static final TestDatabase.Supply DATABASES = PostgreSqlServer.NEWEST.supply();
  }

  private static final class OnMariaDb {
    static final TestDatabase.Supply DATABASES = MariaDbServer.NEWEST.supply();
  }

  private MySql mySql() {
    return this == MYSQL ? Together.MY_SQL : OneByOne.MY_SQL;
  }

  /** Tables on MySQL, by one kind of URL. */
  private record MySql(String url, DataSource dataSource, TestDatabase.Supply databases) {
    static MySql at(String url) {
      DataSource dataSource = MySqlServer.dataSource(url);
      return new MySql(url, dataSource, new TestDatabase.Supply(dataSource));
    }
  }

  private static final class Together {
    static final MySql MY_SQL = MySql.at(MySqlServer.newUrl());
  }

  private static final class OneByOne {
    static final MySql MY_SQL = MySql.at(MySqlServer.oneByOne(MySqlServer.newUrl()));
  }
}
