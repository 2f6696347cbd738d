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
 * Runs {@link DataFidelityScenario} with the JDBC drivers of each supported Spring Boot version,
 * and with each driver setting that changes how values are sent or read. All runs must give the
 * same results.
 */
@Tag("soak")
@Execution(ExecutionMode.CONCURRENT)
class DriverSettingsTest {
  private static final List<String> BOOT_VERSIONS = List.of("3.4", "3.5", "4");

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

  /**
   * Settings that only MariaDB drivers up to 3.5.8 accept. Newer drivers refuse to connect with
   * them.
   */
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

  static Stream<Arguments> supportedSettings() {
    return Stream.of(
            combinations("postgresql", BOOT_VERSIONS, POSTGRESQL),
            combinations("mariadb", BOOT_VERSIONS, MARIADB),
            combinations("mariadb", List.of("3.4", "3.5"), MARIADB_UNTIL_3_5_8),
            MySqlServer.isPresent()
                ? combinations("mysql", BOOT_VERSIONS, MYSQL)
                : Stream.<Arguments>of())
        .flatMap(cases -> cases);
  }

  private static Stream<Arguments> combinations(
      String database, List<String> bootVersions, List<String> urls) {
    return bootVersions.stream()
        .flatMap(boot -> urls.stream().map(settings -> Arguments.of(database, boot, settings)));
  }

  /** Lazily computes the expected results on H2 with default settings. */
  private static final class Expected {
    static final List<String> RESULTS = runScenario(H2Databases.inMemory());
  }

  @ParameterizedTest(name = "{0} of Boot {1}: {2}")
  @MethodSource("supportedSettings")
  void supportedSettingsGiveSameResultsAsH2(String database, String boot, String settings) {
    try (HikariDataSource pool = pool(database, boot, settings)) {
      assertThat(runScenario(pool)).isEqualTo(Expected.RESULTS);
      Schema.in(pool).validate();
    }
  }

  private static List<String> runScenario(DataSource database) {
    Schema.in(database).migrate();
    return DataFidelityScenario.in(JdbiStore.of(database).build());
  }

  static Stream<Arguments> unsupportedSettingsAreRejected() {
    return Stream.of(
            combinations("postgresql", BOOT_VERSIONS, List.of("prepareThreshold=-1")),
            combinations("mariadb", BOOT_VERSIONS, List.of("sessionVariables=sql_select_limit=2")),
            MySqlServer.isPresent()
                ? combinations(
                    "mysql", BOOT_VERSIONS, List.of("sessionVariables=sql_select_limit=2"))
                : Stream.<Arguments>of())
        .flatMap(cases -> cases);
  }

  @ParameterizedTest(name = "{0} of Boot {1}: {2}")
  @MethodSource
  void unsupportedSettingsAreRejected(String database, String boot, String settings) {
    try (HikariDataSource pool = pool(database, boot, settings)) {
      assertThatThrownBy(() -> Schema.in(pool).migrate())
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining(settings.replaceAll("sessionVariables=|=2$", ""));
    }
  }

  /** Returns a pool for a new database, using the driver of the given Spring Boot version. */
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

  /** Loads a driver in its own class loader, isolated from the driver on the class path. */
  private static Driver driver(String name) {
    Path jar = Path.of("target", "databases", name + ".jar");
    try {
      // The class loader is never closed, because the driver is used until the JVM exits.
      var loader =
          new URLClassLoader(
              new URL[] {jar.toRealPath().toUri().toURL()}, ClassLoader.getPlatformClassLoader());
      return ServiceLoader.load(Driver.class, loader).findFirst().orElseThrow();
    } catch (IOException e) {
      throw new IllegalStateException("no driver can be loaded from " + jar, e);
    }
  }
}
