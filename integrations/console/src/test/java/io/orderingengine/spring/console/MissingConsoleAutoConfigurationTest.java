package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;

/** Tests an application that enables the console but does not use Spring MVC. */
final class MissingConsoleAutoConfigurationTest {
  @Test
  void enablingConsoleOnWebFluxLogsWarning() {
    Logger logger = Logger.getLogger("io.orderingengine.spring");
    List<String> messages = new CopyOnWriteArrayList<>();
    Filter before = logger.getFilter();
    logger.setFilter(message -> messages.add(message.getMessage()));
    try {
      new ReactiveWebApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  ConsoleAutoConfiguration.class, MissingConsoleAutoConfiguration.class))
          .withPropertyValues("ordering-engine.console=true")
          .run(context -> assertThat(context).hasNotFailed());
    } finally {
      logger.setFilter(before);
    }
    assertThat(messages)
        .anyMatch(message -> message.contains("ordering-engine.console=true has no effect"));
  }
}
