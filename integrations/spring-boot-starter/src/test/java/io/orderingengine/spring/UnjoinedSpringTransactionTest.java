package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_SUPPORTS;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spring.joining.Narayana;
import io.orderingengine.testing.ShopFixtures;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.orm.jpa.DefaultJpaDialect;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests calls in Spring's transactions, on a store that does not join them. */
@Tag("everything")
final class UnjoinedSpringTransactionTest {
  private final DataSource pool = migrated();
  private final PlatformTransactionManager manager = new DataSourceTransactionManager(pool);
  private final OrderingEngine engine = engine(JdbiStore.of(pool));
  private final Checkout cart =
      Checkout.by(ShopFixtures.over(engine).user("Ada", 100).id())
          .item(ShopFixtures.over(engine).product("Mug", 1, 10).id(), 1);

  @Entity(name = "Note")
  static class Note {
    @Id long id;
  }

  private static String newUrl() {
    return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  }

  private static DataSource migrated() {
    var database = new DriverManagerDataSource(newUrl());
    Schema.in(database).migrate();
    return database;
  }

  private static OrderingEngine engine(JdbiStoreBuilder store) {
    var wrapped = new ForwardingStore(store.build()) {};
    return OrderingEngine.builder().manualMaintenance().store(wrapped).build();
  }

  @AfterEach
  void close() {
    engine.close();
  }

  private void buy() {
    engine.orders().checkout(cart).orElseThrow();
  }

  private long orders() {
    return TestDatabases.count(pool, "ordering_order");
  }

  private static void in(PlatformTransactionManager transactions, Runnable work) {
    new TransactionTemplate(transactions).executeWithoutResult(status -> work.run());
  }

  private void in(int propagation, Runnable work) {
    var template = new TransactionTemplate(manager);
    template.setPropagationBehavior(propagation);
    template.executeWithoutResult(status -> work.run());
  }

  private void assertRefused(PlatformTransactionManager transactions, Runnable command) {
    assertThatIllegalStateException()
        .isThrownBy(() -> in(transactions, command))
        .withMessageContainingAll("SpringTransactions.of", ".allowSeparateCommits(true)");
    assertThat(orders()).isZero();
  }

  @Test
  void commandIsRefused() {
    assertRefused(manager, this::buy);
  }

  @Test
  void asyncCommandIsRefused() {
    assertRefused(
        manager, () -> engine.orders().checkoutAsync(cart, "key").toCompletableFuture().join());
  }

  @ParameterizedTest
  @ValueSource(strings = {"lazy", "aware", "own", "second pool"})
  void commandIsRefusedIfTheManagerHasAnotherDataSourceOfTheDatabase(String kind) {
    DataSource other =
        switch (kind) {
          case "lazy" -> new LazyConnectionDataSourceProxy(pool);
          case "aware" -> new TransactionAwareDataSourceProxy(pool);
          case "own" -> new DelegatingDataSource(pool) {};
          default -> new DriverManagerDataSource(((DriverManagerDataSource) pool).getUrl());
        };
    assertRefused(new DataSourceTransactionManager(other), this::buy);
  }

  @Test
  void commandIsRefusedIfOnlyTheStoreHasAProxy() {
    try (var proxied = engine(JdbiStore.of(new LazyConnectionDataSourceProxy(pool)))) {
      assertRefused(manager, () -> proxied.orders().checkout(cart).orElseThrow());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void commandIsRefusedInJpaTransaction(boolean sharesConnection) {
    var entities = TestDatabases.entities(pool, Note.class);
    entities.afterPropertiesSet();
    var jpa = new JpaTransactionManager(entities.getObject());
    if (!sharesConnection) {
      jpa.setJpaDialect(new DefaultJpaDialect());
    }
    assertRefused(jpa, this::buy);
    entities.destroy();
  }

  @Test
  void commandIsRefusedInJtaTransaction() {
    assertRefused(Narayana.manager(), this::buy);
  }

  @Test
  void commandIsRefusedWithoutSynchronization() {
    var plain = new DataSourceTransactionManager(pool);
    plain.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
    assertRefused(plain, this::buy);
  }

  @Test
  void storeThatJoinsOnlyJdbiRefusesCommandOutsideItsHandles() {
    Jdbi jdbi = Jdbi.create(pool);
    try (var joining = engine(JdbiStore.of(pool).joining(jdbi))) {
      Runnable buy = () -> joining.orders().checkout(cart).orElseThrow();
      assertRefused(manager, buy);
      in(manager, () -> jdbi.useTransaction(handle -> buy.run()));
    }
    assertThat(orders()).isOne();
  }

  @Test
  void queriesStillWork() {
    in(manager, () -> assertThat(engine.orders().quote(cart).problems()).isEmpty());
  }

  @Test
  void commandRunsWhereNoRollbackCanFollow() {
    in(manager, () -> in(PROPAGATION_NOT_SUPPORTED, this::buy));
    in(
        PROPAGATION_SUPPORTS,
        () -> {
          new JdbcTemplate(pool).execute("SELECT 1");
          buy();
        });
    var listener =
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) { // as a @TransactionalEventListener
            buy();
          }
        };
    in(manager, () -> TransactionSynchronizationManager.registerSynchronization(listener));
    assertThat(orders()).isEqualTo(3);
  }

  @Test
  void commandRunsInTransactionOfAnotherDatabase() {
    var other = new DataSourceTransactionManager(new DriverManagerDataSource(newUrl()));
    in(other, this::buy);
    assertThat(orders()).isOne();
  }

  @Test
  void storeMayDeclareSeparateCommits() {
    try (var separate = engine(JdbiStore.of(pool).allowSeparateCommits(true))) {
      in(manager, () -> separate.orders().checkout(cart).orElseThrow());
    }
    assertThat(orders()).isOne();
  }

  @Test
  void startersSettingAlsoCoversTheApplicationsOwnStore() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
        .withPropertyValues(
            "ordering-engine.jobs=false", "ordering-engine.allow-separate-commits=true")
        .withBean(DataSource.class, () -> pool)
        .withBean(PlatformTransactionManager.class, () -> manager)
        .withBean(OrderingEngine.class, () -> engine)
        .run(context -> in(manager, this::buy));
    assertThat(orders()).isOne();
  }
}
