package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests the store's configuration properties, including with a data source that routes read-only
 * transactions to a replica.
 */
final class StoreSettingsTest {
  private enum Role {
    WRITER,
    READER
  }

  private final DataSource primary = database();
  private final DataSource replica = database();
  private final ApplicationContextRunner routing = application(router());

  private static DataSource database() {
    var database = new JdbcDataSource();
    database.setUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    return database;
  }

  private DataSource router() {
    var router =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                ? Role.READER
                : Role.WRITER;
          }
        };
    router.setTargetDataSources(Map.of(Role.WRITER, primary, Role.READER, replica));
    router.setDefaultTargetDataSource(primary);
    router.afterPropertiesSet();
    return new LazyConnectionDataSourceProxy(router);
  }

  private static ApplicationContextRunner application(DataSource dataSource) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
        .withPropertyValues("ordering-engine.jobs=false")
        .withBean(DataSource.class, () -> dataSource)
        .withBean(
            DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(dataSource));
  }

  private static TransactionTemplate transactions(ApplicationContext context) {
    return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
  }

  private static UserId register(OrderingEngine engine) {
    return engine.users().register(NewUser.named("Ada")).orElseThrow().id();
  }

  @ParameterizedTest
  @ValueSource(strings = {"WRITER", "default"})
  void engineJoinsTransactionsOfRoutingDataSource(String key) {
    Schema.in(replica).migrate();
    routing
        .withPropertyValues("ordering-engine.primary-data-source=" + key)
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              TransactionTemplate writing = transactions(context);
              UserId kept = writing.execute(status -> register(engine));
              UserId undone =
                  writing.execute(
                      status -> {
                        status.setRollbackOnly();
                        return register(engine);
                      });
              assertThat(engine.users().find(register(engine))).isPresent();
              assertThat(engine.users().find(kept)).isPresent();
              assertThat(engine.users().find(undone)).isEmpty();

              TransactionTemplate reading = transactions(context);
              reading.setReadOnly(true);
              reading.executeWithoutResult(
                  status -> assertThat(engine.users().find(kept)).as("on the replica").isEmpty());
            });
  }

  @Test
  void startupFailsWhenRoutingDataSourceHasNoPrimaryConfigured() {
    routing.run(
        context ->
            assertThat(context)
                .getFailure()
                .hasMessageContaining("ordering-engine.primary-data-source"));
  }

  @Test
  void startupErrorListsValidKeysWhenPrimaryDataSourceIsUnknown() {
    routing
        .withPropertyValues("ordering-engine.primary-data-source=master")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasMessageContainingAll("'master'", "[READER, WRITER, default]"));
  }

  @Test
  void startupFailsWhenPrimaryIsConfiguredWithoutRoutingDataSource() {
    application(primary)
        .withPropertyValues("ordering-engine.primary-data-source=WRITER")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasMessageContaining("is no AbstractRoutingDataSource"));
  }

  @Test
  void lockTimeoutAppliesInsideTransaction() {
    application(primary)
        .withPropertyValues(
            "ordering-engine.command-timeout=1h", "ordering-engine.lock-timeout=50ms")
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              UserId ada = register(engine);
              Runnable topUp = () -> engine.balances().topUp(ada, Money.of(1)).orElseThrow();
              Runnable another = () -> transactions(context).executeWithoutResult(s -> topUp.run());
              transactions(context)
                  .executeWithoutResult(
                      status -> {
                        topUp.run();
                        assertThat(CompletableFuture.runAsync(another))
                            .failsWithin(Duration.ofMinutes(1))
                            .withThrowableThat()
                            .withCauseInstanceOf(StoreTimeoutException.class);
                      });
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "answer", "outcome"})
  void startupFailsWhenTimeoutIsZero(String kind) {
    application(primary)
        .withPropertyValues("ordering-engine." + kind + "-timeout=0")
        .run(context -> assertThat(context).getFailure().hasMessageContaining(kind + "Timeout"));
  }
}
