package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Tests adding Flyway to a database that already has the engine's tables, with the settings from
 * docs/operations/databases.md.
 */
final class FlywayBaselineTest {
  private static final Pattern SETTINGS =
      Pattern.compile("(?m)^(spring.flyway.baseline.*)\n(spring.flyway.baseline.*)$");

  @Test
  @Tag("everything")
  void firstApplicationMigrationRunsWhenEngineTablesExist() throws IOException {
    Matcher settings =
        SETTINGS.matcher(
            Files.readString(Path.of("..", "..", "docs", "operations", "databases.md")));
    assertThat(settings.find()).isTrue();
    var database = new JdbcDataSource();
    database.setUrl("jdbc:h2:mem:flyway;DB_CLOSE_DELAY=-1");
    Schema.in(database).migrate();
    new ApplicationContextRunner()
        .withBean(DataSource.class, () -> database)
        .withConfiguration(
            AutoConfigurations.of(
                FlywayAutoConfiguration.class, OrderingEngineAutoConfiguration.class))
        .withPropertyValues(
            settings.group(1),
            settings.group(2),
            "spring.flyway.locations=filesystem:../../e2e/applications/src/it/jpa-shop/src/main/resources/db/manual")
        .run(
            context ->
                assertThat(context.getBean(Flyway.class).info().applied())
                    .extracting(migration -> migration.getDescription())
                    .contains("greeting"));
  }
}
