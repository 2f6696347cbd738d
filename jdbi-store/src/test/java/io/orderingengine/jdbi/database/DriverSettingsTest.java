package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DataFidelityScenario;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * The drivers that Spring Boot brings, with each setting that changes what they send or read: the
 * same day in a shop must look the same.
 */
@Tag("soak")
@Execution(ExecutionMode.CONCURRENT)
class DriverSettingsTest {
  private static final List<String> BOOTS = List.of("3.4", "3.5", "4");

  private static final List<String> POSTGRESQL =
      List.of(
          "",
          "prepareThreshold=0&preparedStatementCacheQueries=0&binaryTransfer=false",
          "prepareThreshold=1&defaultRowFetchSize=2&adaptiveFetch=true",
          "preferQueryMode=simple",
          "preferQueryMode=extendedForPrepared&reWriteBatchedInserts=true",
          "preferQueryMode=extendedCacheEverything&autosave=always&cleanupSavepoints=true",
          "stringtype=unspecified&readOnly=true&readOnlyMode=always",
          "options=-c%20TimeZone=Asia/Seoul%20-c%20DateStyle=German%20-c%20IntervalStyle=sql_standard",
          "options=-c%20standard_conforming_strings=off");

  private static final List<String> MARIADB =
      List.of(
          "",
          "preserveInstants=true&connectionTimeZone=UTC",
          "preserveInstants=true&connectionTimeZone=UTC&useServerPrepStmts=true&cachePrepStmts=true",
          "timezone=+09:00",
          "useMysqlMetadata=true",
          "useCatalogTerm=SCHEMA",
          "tinyInt1isBit=false&transformedBitIsBoolean=false&yearIsDateType=false",
          "useBulkStmts=true&disablePipeline=true&allowMultiQueries=true&defaultFetchSize=2",
          "sessionVariables=sql_mode='ANSI,STRICT_TRANS_TABLES,NO_BACKSLASH_ESCAPES'",
          "sessionVariables=sql_mode='STRICT_TRANS_TABLES,PAD_CHAR_TO_FULL_LENGTH,TIME_ROUND_FRACTIONAL'");

  /** Newer drivers refuse to open such a connection. */
  private static final List<String> MARIADB_UNTIL_3_5_8 =
      List.of(
          "sessionVariables=character_set_results=latin1",
          "sessionVariables=character_set_client=latin1");

  private static final List<String> MYSQL =
      List.of(
          "",
          "sendFractionalSeconds=false",
          "characterSetResults=latin1",
          "characterEncoding=ISO-8859-1&characterSetResults=latin1&connectionCollation=latin1_swedish_ci",
          "connectionTimeZone=%2B09:00&forceConnectionTimeZoneToSession=true",
          "connectionTimeZone=SERVER&preserveInstants=false&treatMysqlDatetimeAsTimestamp=true",
          "tinyInt1isBit=false&transformedBitIsBoolean=true&blobsAreStrings=true&padCharsWithSpace=true",
          "useServerPrepStmts=true&cachePrepStmts=true&sendFractionalSeconds=false",
          "useCursorFetch=true&defaultFetchSize=2",
          "defaultFetchSize=-2147483648",
          "maxRows=1",
          "databaseTerm=SCHEMA",
          "rewriteBatchedStatements=true&useLocalSessionState=true&elideSetAutoCommits=true",
          "useInformationSchema=true&nullDatabaseMeansCurrent=true&useOldAliasMetadataBehavior=true",
          "sessionVariables=sql_mode='ANSI,STRICT_TRANS_TABLES,NO_BACKSLASH_ESCAPES'",
          "sessionVariables=sql_mode='STRICT_TRANS_TABLES,PAD_CHAR_TO_FULL_LENGTH,TIME_TRUNCATE_FRACTIONAL'");

  private static final Map<String, Driver> DRIVERS = new ConcurrentHashMap<>();

  static Stream<Arguments> all() {
    return Stream.of(
            each("postgresql", BOOTS, POSTGRESQL),
            each("mariadb", BOOTS, MARIADB),
            each("mariadb", List.of("3.4", "3.5"), MARIADB_UNTIL_3_5_8),
            MySqlServer.isPresent() ? each("mysql", BOOTS, MYSQL) : Stream.<Arguments>of())
        .flatMap(cases -> cases);
  }

  private static Stream<Arguments> each(String database, List<String> boots, List<String> urls) {
    return boots.stream()
        .flatMap(boot -> urls.stream().map(settings -> Arguments.of(database, boot, settings)));
  }

  /** Another day, on the newest driver and without settings. */
  private static final class OnH2 {
    static final List<String> DAY = day(H2Databases.inMemory());
  }

  @ParameterizedTest(name = "{0} of Boot {1}: {2}")
  @MethodSource("all")
  void everyDayIsTheSame(String database, String boot, String settings) {
    try (HikariDataSource pool = pool(database, boot, settings)) {
      assertThat(day(pool)).isEqualTo(OnH2.DAY);
      Schema.in(pool).validate();
    }
  }

  private static List<String> day(DataSource database) {
    Schema.in(database).createIfMissing();
    return DataFidelityScenario.in(JdbiStore.of(database).build());
  }

  static Stream<Arguments> refused() {
    return Stream.of(
            each("postgresql", BOOTS, List.of("prepareThreshold=-1")),
            each("mariadb", BOOTS, List.of("sessionVariables=sql_select_limit=2")),
            MySqlServer.isPresent()
                ? each("mysql", BOOTS, List.of("sessionVariables=sql_select_limit=2"))
                : Stream.<Arguments>of())
        .flatMap(cases -> cases);
  }

  @ParameterizedTest(name = "{0} of Boot {1}: {2}")
  @MethodSource
  void refused(String database, String boot, String settings) {
    try (HikariDataSource pool = pool(database, boot, settings)) {
      assertThatThrownBy(() -> Schema.in(pool).createIfMissing())
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining(settings.replaceAll("sessionVariables=|=2$", ""));
    }
  }

  /** Connects to a new database. */
  private static HikariDataSource pool(String database, String boot, String settings) {
    String url =
        switch (database) {
          case "postgresql" -> PostgreSqlServer.NEWEST.newUrl();
          case "mariadb" -> MariaDbServer.NEWEST.newUrl();
          default -> MySqlServer.newUrl();
        };
    Driver driver = DRIVERS.computeIfAbsent(database + "-boot-" + boot, DriverSettingsTest::driver);
    var pool = new HikariDataSource();
    pool.setDataSource(new SimpleDriverDataSource(driver, url + "&" + settings));
    pool.setMaximumPoolSize(4);
    return pool;
  }

  /** Loads a driver apart from the one on the class path. */
  private static Driver driver(String name) {
    Path jar = Path.of("target", "databases", name + ".jar");
    try {
      // Open as long as the JVM runs, as the driver on the class path is.
      var loader =
          new URLClassLoader(
              new URL[] {jar.toRealPath().toUri().toURL()}, ClassLoader.getPlatformClassLoader());
      return ServiceLoader.load(Driver.class, loader).findFirst().orElseThrow();
    } catch (IOException e) {
      throw new IllegalStateException("no driver can be loaded from " + jar, e);
    }
  }
}
