package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Money;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.transaction.PlatformTransactionManager;

/** Tests the configurations with which the application must not start, and their ways out. */
@Tag("everything")
final class UnsafeStartupTest {
  private static final String SEPARATE = "ordering-engine.allow-separate-commits=true";
  private static final String BINARY = "ordering-engine.allow-binary-columns=";

  private final DataSource database = inMemory();
  private final ApplicationContextRunner transactional =
      withManager(application(database), "transactions", database);

  @Entity(name = "Note")
  static class Note {
    @Id long id;
  }

  @Entity(name = "Invoice")
  static class Invoice {
    @Id long id;
    @Lob Money fee;
    List<OrderId> orders;
    Money[] rates;

    @Column(name = "`value`")
    Money total;
  }

  private static DataSource inMemory() {
    return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  }

  private static ApplicationContextRunner application(DataSource database) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                OrderingEngineAutoConfiguration.class, OrderingJpaAutoConfiguration.class))
        .withPropertyValues("ordering-engine.jobs=false")
        .withBean(DataSource.class, () -> database);
  }

  private static ApplicationContextRunner withManager(
      ApplicationContextRunner application, String name, DataSource database) {
    return application.withBean(
        name, PlatformTransactionManager.class, () -> new DataSourceTransactionManager(database));
  }

  private JdbiStoreBuilder separateStore() {
    Schema.in(database).migrate();
    return JdbiStore.of(database);
  }

  private static void assertRefused(ApplicationContextRunner application, String... words) {
    application.run(context -> assertThat(context).getFailure().hasMessageContainingAll(words));
  }

  private static void assertStarts(ApplicationContextRunner application) {
    application.run(context -> assertThat(context).hasNotFailed());
  }

  private static void assertNeedsDeclaration(ApplicationContextRunner application) {
    assertRefused(application, "survive the rollback", "JdbiStoreBuilder", SEPARATE);
    assertStarts(application.withPropertyValues(SEPARATE));
  }

  @Test
  void storeBeanThatIgnoresRollbackIsRefused() {
    assertNeedsDeclaration(
        transactional.withBean(OrderingStore.class, () -> separateStore().build()));
  }

  @Test
  void wrappedStoreThatIgnoresRollbackIsRefused() {
    assertNeedsDeclaration(
        transactional.withBean(
            OrderingStore.class, () -> new ForwardingStore(separateStore().build()) {}));
  }

  @Test
  void engineBeanWithItsOwnStoreIsRefused() {
    assertNeedsDeclaration(
        transactional.withBean(
            OrderingEngine.class,
            () -> OrderingEngine.builder().store(separateStore().build()).build()));
  }

  @Test
  void unknownDataSourceNeedsItsDeclaration() {
    String same = "ordering-engine.same-for-all-threads=true";
    ApplicationContextRunner application = application(new DelegatingDataSource(database) {});
    assertRefused(application, same);
    assertStarts(application.withPropertyValues(same));
  }

  @Test
  void storeMustJoinOneOfSeveralManagers() {
    ApplicationContextRunner two = withManager(transactional, "other", inMemory());
    assertStarts(two);
    assertNeedsDeclaration(two.withBean(OrderingStore.class, () -> separateStore().build()));
  }

  @Test
  void storeThatAllowsSeparateCommitsStarts() {
    assertStarts(
        transactional.withBean(
            OrderingStore.class, () -> separateStore().allowSeparateCommits(true).build()));
  }

  @Test
  void inMemoryStoreAndApplicationWithoutTransactionsStart() {
    assertStarts(transactional.withBean(OrderingStore.class, InMemoryStore::create));
    assertStarts(
        application(database).withBean(OrderingStore.class, () -> separateStore().build()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void entityWithBinaryColumnsIsRefusedUnlessEachIsListed(boolean inBackground) {
    Schema.in(database).migrate(); // H2 refuses Hibernate's connections during a migration
    ApplicationContextRunner application =
        application(database)
            .withBean(
                LocalContainerEntityManagerFactoryBean.class,
                () -> {
                  var factory = TestDatabases.entities(database, Invoice.class);
                  factory.setBootstrapExecutor(inBackground ? new SimpleAsyncTaskExecutor() : null);
                  return factory;
                });
    String all = BINARY + "invoice.fee,invoice.orders,invoice.rates,invoice.value";

    assertRefused(application, "as bytes", "JpaConverters", all);
    assertRefused(
        application.withPropertyValues(BINARY + "INVOICE.FEE, invoice.orders,invoice.rates"),
        "in [invoice.value]",
        all);
    assertStarts(application.withPropertyValues(all));
  }

  @Test
  void entityInTheEnginesH2FileIsRefusedAtTheFirstStart(@TempDir Path folder) {
    DataSource file =
        new DriverManagerDataSource("jdbc:h2:async:" + folder.resolve("shop") + ";WRITE_DELAY=0");
    assertRefused(
        application(file)
            .withBean(
                LocalContainerEntityManagerFactoryBean.class,
                () -> TestDatabases.entities(file, Note.class)),
        "public.note",
        "another file");
  }
}
