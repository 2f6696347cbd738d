package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Tests the startup log message about file-based H2 databases, on which the engine cannot join
 * transactions.
 */
final class H2FileCheckTest {
  @TempDir private Path folder;

  private static boolean isMentioned(String url) {
    var database = new JdbcDataSource();
    database.setUrl(url);
    var messages = new StarterLogCapture();
    try {
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
          .withBean(DataSource.class, () -> database)
          .run(context -> assertThat(context).hasNotFailed());
    } finally {
      messages.close();
    }
    return messages.messages().stream()
        .anyMatch(message -> message.contains("@Transactional methods cannot call"));
  }

  @Test
  void messageIsLoggedOnlyForFileDatabase() {
    assertThat(isMentioned("jdbc:h2:async:" + folder.resolve("shop") + ";WRITE_DELAY=0")).isTrue();
    assertThat(isMentioned("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1")).isFalse();
  }
}
