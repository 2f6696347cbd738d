package io.orderingengine.spring.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spring.joining.Setup.Manager;
import io.orderingengine.spring.joining.Setup.Proxies;
import io.orderingengine.spring.joining.Trial.Result;
import io.orderingengine.spring.joining.Trial.Verdict;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Runs each {@link Cell} for each {@link Setup} and {@link Joining}: an accepted order is stored
 * unless its own transaction rolls back, and no connection leaks.
 */
@Tag("everything")
final class JoiningTableTest {
  static List<Setup> setups() {
    return Setup.all();
  }

  static List<Setup> sampledSetups() {
    return setups().stream().filter(JoiningTableTest::isSampled).toList();
  }

  /** Selects each manager with each choice of proxies, in one of the two autoCommit modes. */
  private static boolean isSampled(Setup setup) {
    boolean hasOneProxy = setup.isLazy() != setup.isTransactionAware();
    return setup.autoCommit() == hasOneProxy;
  }

  @ParameterizedTest
  @MethodSource("sampledSetups")
  void onH2(Setup setup) throws SQLException {
    check(new Database(setup), joining -> !isVariant(setup, joining));
  }

  @Tag("soak")
  @ParameterizedTest
  @MethodSource("setups")
  void variantsOnH2(Setup setup) throws SQLException {
    check(new Database(setup), joining -> !isSampled(setup) || isVariant(setup, joining));
  }

  /** Manual transactions are hardest with autoCommit off, and with no proxy or both. */
  private static boolean isVariant(Setup setup, Joining joining) {
    return joining == Joining.MANUAL
        && (setup.autoCommit() || setup.isLazy() != setup.isTransactionAware());
  }

  @Test
  void sampleOnPostgreSql() throws IOException, SQLException {
    var folder = Path.of("target", "postgresql").toAbsolutePath().toFile();
    try (var server = EmbeddedPostgres.builder().setOverrideWorkingDirectory(folder).start()) {
      checkSample(server.getJdbcUrl("postgres", "postgres"));
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "mysql.url", matches = ".+")
  void sampleOnMySql() throws SQLException {
    String url = System.getProperty("mysql.url");
    String name = "joining_" + UUID.randomUUID().toString().replace("-", "");
    var server = new JdbcTemplate(new DriverManagerDataSource(url));
    server.execute("CREATE DATABASE " + name);
    try {
      checkSample(url.replaceFirst("/(?=\\?|$)", "/" + name));
    } finally {
      server.execute("DROP DATABASE " + name);
    }
  }

  private static void checkSample(String url) throws SQLException {
    check(new Database(new Setup(Manager.JDBC, Proxies.NONE, false), url), Joining.TYPED::equals);
    check(
        new Database(new Setup(Manager.JPA_RELEASING, Proxies.BOTH, false), url),
        Joining.TYPED::equals);
    check(new Database(new Setup(Manager.JTA, Proxies.LAZY, true), url), Joining.STARTER::equals);
  }

  private static void check(Database database, Predicate<Joining> selected) throws SQLException {
    try (database) {
      for (Joining joining : Joining.values()) {
        if (selected.test(joining) && joining.suits(database.setup)) {
          assertThat(wrongCells(database, joining)).as("%s, %s", joining, database.setup).isEmpty();
          assertThat(database.pool.closeLeaks(thread -> true)).as("leaks of %s", joining).isZero();
        }
      }
    }
  }

  private static List<String> wrongCells(Database database, Joining joining) throws SQLException {
    var wrong = new ArrayList<String>();
    try (var app = new Application(database, joining)) {
      for (Cell cell : Cell.all(database.setup, joining)) {
        Result result = Trial.run(app, cell);
        if (result.leaks() > 0 || result.verdict() != Verdict.RIGHT) {
          wrong.add(cell + ": " + result);
        }
      }
    }
    return wrong;
  }
}
