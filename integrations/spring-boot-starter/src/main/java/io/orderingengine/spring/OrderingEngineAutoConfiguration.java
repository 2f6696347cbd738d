package io.orderingengine.spring;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.OrderingStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;

/**
 * Configures an engine on the {@link OrderingDataSource}, or else on the primary {@link
 * DataSource}. An application can replace the store or the engine with its own bean, built with the
 * builder beans or from scratch.
 */
@AutoConfiguration
@EnableConfigurationProperties(OrderingEngineProperties.class)
class OrderingEngineAutoConfiguration {
  @Bean
  static TransactionManagerRegistrar orderingEngineSpringTransactions(
      ObjectProvider<ConfigurableTransactionManager> managers, Environment settings) {
    // A post-processor is created before the properties bean.
    boolean allowsSeparateCommits =
        Binder.get(settings)
            .bind("ordering-engine.allow-separate-commits", Boolean.class)
            .orElse(false);
    return new TransactionManagerRegistrar(
        managers, new SpringTransactionTracker(), allowsSeparateCommits);
  }

  /**
   * Provides the current transaction's connection, for applications that build their own store. The
   * bean is lazy, because most applications do not need it.
   */
  @Bean
  @Lazy
  HostConnection orderingEngineTransactions(
      @OrderingDataSource ObjectProvider<DataSource> marked,
      ObjectProvider<DataSource> dataSource,
      TransactionManagerRegistrar transactions) {
    return transactions.tracker().connectionSupplier(marked.getIfAvailable(dataSource::getObject));
  }

  /**
   * Runs the configured schema action, and then returns a preconfigured store builder. The action
   * runs after Flyway, Liquibase and the application's own SQL scripts.
   */
  @Bean
  @Scope(ConfigurableBeanFactory.SCOPE_PROTOTYPE)
  @DependsOnDatabaseInitialization
  JdbiStoreBuilder jdbiStoreBuilder(
      @OrderingDataSource ObjectProvider<DataSource> marked,
      ObjectProvider<DataSource> dataSource,
      OrderingEngineProperties properties,
      TransactionManagerRegistrar transactions,
      ObjectProvider<JtaTransactionManager> jtaManager,
      ObjectProvider<PlatformTransactionManager> managers) {
    DataSource database =
        DataSources.transactionUnaware(marked.getIfAvailable(dataSource::getObject));
    DataSource primary = PrimaryDataSource.of(database, properties.primaryDataSource());
    properties.runSchemaAction(primary);
    JdbiStoreBuilder builder =
        JdbiStore.of(primary)
            .tablePrefix(properties.tablePrefix())
            .sameForAllThreads(properties.sameForAllThreads())
            .reserveConnections(properties.reserveConnections())
            .switchMultiQueries(properties.switchMultiQueries())
            .answerTimeout(properties.answerTimeout())
            .outcomeTimeout(properties.outcomeTimeout());
    HostConnection local = transactions.tracker().connectionSupplier(database);
    JtaTransactionManager jta = jtaManager.getIfUnique();
    builder =
        jta == null
                || managers.stream().anyMatch(manager -> DataSources.isManagedBy(database, manager))
            ? builder.joining(local)
            : JtaTransactions.join(builder, jta, local);
    Duration lockTimeout = properties.lockTimeout();
    return lockTimeout == null ? builder : builder.lockTimeout(lockTimeout);
  }

  @Bean
  TransactionJoinCheck orderingEngineJoinCheck(
      ListableBeanFactory beans, OrderingEngineProperties properties) {
    return new TransactionJoinCheck(beans, properties.allowSeparateCommits());
  }

  /**
   * Builds the default store. The bean has no destroy method, because the engine closes its store.
   */
  @Bean(destroyMethod = "")
  @ConditionalOnMissingBean
  OrderingStore orderingStore(JdbiStoreBuilder builder) {
    return builder.build();
  }

  @Bean
  ConnectionReserveLifecycle orderingEngineReserveLifecycle(ObjectProvider<OrderingStore> stores) {
    return new ConnectionReserveLifecycle(stores);
  }

  @Bean
  TracerBeans orderingEngineTracerBeans(ConfigurableListableBeanFactory beans) {
    return new TracerBeans(beans);
  }

  /**
   * Returns a preconfigured engine builder. Detects an event handler bean without instantiating it,
   * because a handler may depend on the engine.
   */
  @Bean
  @Scope(ConfigurableBeanFactory.SCOPE_PROTOTYPE)
  OrderingEngineBuilder orderingEngineBuilder(
      OrderingStore store,
      OrderingEngineProperties properties,
      ObjectProvider<Clock> clock,
      ObjectProvider<EngineListener> listeners,
      TracerBeans tracers,
      ConfigurableListableBeanFactory beans) {
    OrderingEngineBuilder builder =
        OrderingEngine.builder()
            .store(new ConflictTranslatingStore(store))
            .clock(clock.getIfUnique(Clock::systemUTC))
            .sharedRefunds(properties.sharedRefunds())
            .commandTimeout(properties.commandTimeout())
            .unpaidOrdersExpireAfter(properties.unpaidOrdersExpireAfter())
            .openPaymentGracePeriod(properties.openPaymentGracePeriod());
    if (beans.getBeanNamesForType(OrderingEventHandler.class, true, false).length > 0) {
      builder.events(true);
    }
    Optional.ofNullable(properties.events()).ifPresent(builder::events);
    Optional.ofNullable(properties.bestSellers()).ifPresent(builder::bestSellers);
    if (!properties.jobs()) {
      builder.manualMaintenance();
    }
    listeners.orderedStream().forEach(builder::listener);
    CommandTracing.of(tracers).ifPresent(builder::listener);
    return builder;
  }

  @Bean
  @ConditionalOnMissingBean
  OrderingEngine orderingEngine(OrderingEngineBuilder builder) {
    return builder.manualMaintenance().build();
  }

  @Bean
  EventBacklog orderingEngineEventBacklog(OrderingEngine engine, ObjectProvider<Clock> clock) {
    return new EventBacklog(engine, clock.getIfUnique(Clock::systemUTC));
  }

  /**
   * Refuses {@code ordering-engine.repayments=false}. Spring ignores unknown settings, so a refund
   * handler that the application considers disabled would send money.
   */
  @Bean
  MaintenanceLifecycle orderingEngineJobs(
      OrderingEngine engine,
      OrderingEngineProperties properties,
      @Value("${ordering-engine.repayments:}") @Nullable Boolean repayments,
      ObjectProvider<OrderingEventHandler> events,
      ObjectProvider<RefundHandler> refunds,
      ObjectProvider<PaymentCloser> closers,
      ConfigurableListableBeanFactory beans) {
    if (Boolean.FALSE.equals(repayments)) {
      throw new IllegalStateException(
          "ordering-engine.repayments=false is no longer supported: the engine always tracks"
              + " refunds, and a RefundHandler bean, such as the Stripe module's, sends them. Stop"
              + " any code of yours that sends refunds, and then delete the setting. To pay refunds"
              + " manually, declare no RefundHandler, and record each with"
              + " payments().recordManualRefund. See docs/guide/refunds.md#sending-refunds");
    }
    return new MaintenanceLifecycle(engine, properties, events, refunds, closers, beans);
  }
}
