package io.orderingengine.spring.console;

import io.orderingengine.spring.console.internal.operations.RecentActivity;
import java.lang.System.Logger.Level;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;

/** Logs a warning if the console is enabled in a web application that does not use Spring MVC. */
@AutoConfiguration(after = ConsoleAutoConfiguration.class)
@ConditionalOnWebApplication
@ConditionalOnProperty("ordering-engine.console")
@ConditionalOnMissingBean(RecentActivity.class)
class MissingConsoleAutoConfiguration {
  MissingConsoleAutoConfiguration() {
    System.getLogger("io.orderingengine.spring")
        .log(
            Level.WARNING,
            "ordering-engine.console=true has no effect, because the console needs Spring MVC:"
                + " set it in an application with spring-boot-starter-web on the same database");
  }
}
