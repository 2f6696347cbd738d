package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.orderingengine.OrderingEngine;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import java.time.Clock;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests applications in which a bean that the engine needs is ambiguous: there are two candidates,
 * and neither is primary.
 */
final class AmbiguousBeansTest {
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  OrderingEngineAutoConfiguration.class, OrderingMetricsAutoConfiguration.class))
          .withBean(OrderingStore.class, InMemoryStore::create);

  private static DataSource database() {
    var database = new JdbcDataSource();
    database.setUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    return database;
  }

  private static OrderingEventHandler handler() {
    return event -> {};
  }

  private final DataSource shop = database();
  private final ApplicationContextRunner withTwoDatabases =
      application
          .withBean("shop", DataSource.class, () -> shop)
          .withBean("archive", DataSource.class, AmbiguousBeansTest::database)
          .withBean(
              DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(shop));

  @Test
  void applicationTransactionCommitsWithTwoDataSources() {
    withTwoDatabases.run(
        context -> {
          var rows = new JdbcTemplate(shop);
          rows.execute("CREATE TABLE parcel (id BIGINT)");
          var manager = context.getBean(DataSourceTransactionManager.class);
          assertThatCode(
                  () ->
                      new TransactionTemplate(manager)
                          .executeWithoutResult(
                              status -> rows.update("INSERT INTO parcel VALUES (1)")))
              .doesNotThrowAnyException();
          assertThat(rows.queryForObject("SELECT COUNT(*) FROM parcel", Integer.class))
              .isEqualTo(1);
        });
  }

  /**
   * A stand-in for an application's own store. It depends on the {@link HostConnection} bean, which
   * cannot be created if there are two data sources.
   */
  private record ApplicationStore(HostConnection transactions) {}

  @Test
  void injectingHostConnectionFailsWithTwoDataSources() {
    withTwoDatabases
        .withBean(ApplicationStore.class)
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .isInstanceOf(NoUniqueBeanDefinitionException.class)
                    .hasMessageContaining("shop,archive"));
  }

  @Test
  void startupFailsWithTwoEventHandlers() {
    application
        .withBean("mail", OrderingEventHandler.class, AmbiguousBeansTest::handler)
        .withBean("warehouse", OrderingEventHandler.class, AmbiguousBeansTest::handler)
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasRootCauseInstanceOf(NoUniqueBeanDefinitionException.class)
                    .hasStackTraceContaining("[mail, warehouse]; mark one as @Primary"));
  }

  @Test
  void ambiguousClocksAndMeterRegistriesAreIgnored() {
    application
        .withBean("utc", Clock.class, Clock::systemUTC)
        .withBean("local", Clock.class, Clock::systemDefaultZone)
        .withBean("first", MeterRegistry.class, SimpleMeterRegistry::new)
        .withBean("second", MeterRegistry.class, SimpleMeterRegistry::new)
        .run(
            context -> {
              assertThat(context).hasNotFailed().doesNotHaveBean(EventMetrics.class);
              NewUser ada = NewUser.named("Ada");
              assertThat(context.getBean(OrderingEngine.class).users().register(ada).isAccepted())
                  .isTrue();
            });
  }
}
