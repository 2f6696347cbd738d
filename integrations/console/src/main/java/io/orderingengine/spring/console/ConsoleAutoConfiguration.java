package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.spring.console.internal.operations.AuditRunner;
import io.orderingengine.spring.console.internal.operations.NightlyAudit;
import io.orderingengine.spring.console.internal.operations.RecentActivity;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.spring.console.internal.web.AccessPolicy;
import io.orderingengine.spring.console.internal.web.ConsoleRoutes;
import io.orderingengine.spring.console.internal.web.SpringSecurityRoleCheck;
import java.time.Clock;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.access.hierarchicalroles.NullRoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.config.core.GrantedAuthorityDefaults;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** Sets up the console if the application enables it. */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(RouterFunction.class)
@ConditionalOnProperty("ordering-engine.console")
@EnableConfigurationProperties(ConsoleProperties.class)
class ConsoleAutoConfiguration {
  @Bean
  RecentActivity orderingEngineRecentActivity() {
    return new RecentActivity(System::nanoTime);
  }

  @Bean(initMethod = "open")
  NightlyAudit orderingEngineNightlyAudit(
      OrderingEngine engine, ConsoleProperties properties, ObjectProvider<Clock> clocks) {
    Clock clock = clocks.getIfUnique(Clock::systemUTC);
    return new NightlyAudit(
        new AuditRunner(engine, clock), clock, properties.zone(), properties.auditHour());
  }

  @Bean
  RouterFunction<ServerResponse> orderingEngineConsole(
      OrderingEngine engine,
      RecentActivity recent,
      NightlyAudit nightly,
      ObjectProvider<Clock> clocks,
      ConsoleProperties properties,
      ObjectProvider<AccessPolicy> secured) {
    AccessPolicy access =
        secured.getIfAvailable(
            () -> new AccessPolicy(properties.consoleRole(), properties.operatorRole()));
    Clock clock = clocks.getIfUnique(Clock::systemUTC);
    var money = new MoneyFormat(properties.consoleCurrency());
    return new ConsoleRoutes(
            engine, recent, access, nightly, money, clock, properties.zone(), properties.rules())
        .routes();
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(GrantedAuthorityDefaults.class)
  static class SpringSecurity {
    @Bean
    AccessPolicy orderingEngineConsoleAccess(
        ConsoleProperties properties,
        ObjectProvider<RoleHierarchy> hierarchy,
        ObjectProvider<GrantedAuthorityDefaults> defaults) {
      String prefix =
          defaults.getIfUnique(() -> new GrantedAuthorityDefaults("ROLE_")).getRolePrefix();
      RoleHierarchy roles = hierarchy.getIfUnique(NullRoleHierarchy::new);
      return new AccessPolicy(
          properties.consoleRole(),
          new SpringSecurityRoleCheck(properties.consoleRole(), prefix, roles),
          new SpringSecurityRoleCheck(properties.operatorRole(), prefix, roles));
    }
  }
}
