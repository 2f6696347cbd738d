package io.orderingengine.jdbi;

import com.mysql.cj.jdbc.MysqlDataSource;
import java.net.URI;
import java.net.URL;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/**
 * The MySQL that {@code -Dmysql.url} names, such as {@code jdbc:mysql://127.0.0.1:3306/?user=root}.
 * Its user may make databases. Maven Central has no server to start.
 */
final class MySqlServer {
  static final String URL = "mysql.url";
  static final String HOW =
      "MySQL was not tested. To do it: mvn verify -P everything \"-Dmysql.url=$(.ci/mysql start /tmp/mysql)\"";

  private static final AtomicInteger NAMES = new AtomicInteger();
  private static final long RUN = System.currentTimeMillis();

  private MySqlServer() {}

  /** Whether one is given; says once how to give one if not. */
  static boolean isPresent() {
    return Presence.IS_GIVEN;
  }

  private static final class Presence {
    static final boolean IS_GIVEN = System.getProperty(URL) != null;

    static {
      if (IS_GIVEN && System.getProperty(URL).isBlank()) {
        throw new IllegalStateException("-Dmysql.url is empty: the server has not started");
      }
      if (!IS_GIVEN) {
        System.out.println(HOW);
      }
    }
  }

  /** Fresh tables. */
  static TestDatabase.Supply supply() {
    return new TestDatabase.Supply(newDatabase());
  }

  /** An empty database that nobody else has. */
  static DataSource newDatabase() {
    return dataSource(newUrl());
  }

  static String newUrl() {
    String name = "d" + RUN + "_" + NAMES.incrementAndGet();
    SchemaSuite.execute(dataSource(url("")), "CREATE DATABASE " + name);
    return url(name);
  }

  /** Of one of the server's databases, or of none. */
  static String url(String database) {
    URI given = URI.create(System.getProperty(URL).substring("jdbc:".length()));
    String settings = given.getQuery() == null ? "" : given.getQuery() + "&";
    return "jdbc:mysql://%s/%s?%sallowMultiQueries=true"
        .formatted(given.getAuthority(), database, settings);
  }

  /** The same with a trip for each statement. */
  static String oneByOne(String url) {
    return url.replace("allowMultiQueries=true", "allowMultiQueries=false");
  }

  static DataSource dataSource(String url) {
    var dataSource = new MysqlDataSource();
    dataSource.setUrl(url);
    return dataSource;
  }
}
