package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.spring.HibernateTablesTest.CouponView;
import io.orderingengine.spring.HibernateTablesTest.LookalikeOrder;
import io.orderingengine.spring.HibernateTablesTest.Note;
import io.orderingengine.user.NewUser;
import jakarta.persistence.EntityManagerFactory;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests a JPA application whose shop is not in the primary database. */
@Isolated // captures the starter's log
@Tag("everything")
final class OrderingDataSourceTest {
  @AutoConfigureOrderingEngine
  @EnableTransactionManagement
  static class TwoDatabases {
    @Bean
    @Primary
    DataSource main() {
      return TestDatabases.pool();
    }

    @Bean(defaultCandidate = false)
    @OrderingDataSource
    DataSource shopDatabase() {
      return shopPool();
    }

    private static DataSource shopPool() {
      return TestDatabases.pool();
    }

    @Bean
    @Primary
    LocalContainerEntityManagerFactoryBean mainEntities(DataSource main) {
      return TestDatabases.entities(main, LookalikeOrder.class);
    }

    @Bean
    LocalContainerEntityManagerFactoryBean shopEntities(@OrderingDataSource DataSource shop) {
      return TestDatabases.entities(shop, CouponView.class, Note.class);
    }

    @Bean
    @Primary
    JpaTransactionManager mainTransactions(EntityManagerFactory entities) {
      return new JpaTransactionManager(entities);
    }

    @Bean(defaultCandidate = false)
    JpaTransactionManager shopTransactions(
        @Qualifier("shopEntities") EntityManagerFactory entities) {
      return new JpaTransactionManager(entities);
    }
  }

  record Listener(OrderingEngine engine) {
    @TransactionalEventListener
    void afterCommit(NewUser user) {
      engine.users().register(user).orElseThrow();
    }
  }

  @Test
  void engineUsesOnlyTheMarkedDatabaseAndItsTransactions() {
    try (var log = new StarterLogCapture()) {
      new ApplicationContextRunner()
          .withUserConfiguration(TwoDatabases.class)
          .withBean(Listener.class)
          .run(
              context -> {
                var shop = context.getBean("shopDatabase", HikariDataSource.class);
                var main = context.getBean(DataSource.class);
                Schema.in(shop).validate();
                assertThat(TestDatabases.count(shop, "note")).isZero();
                assertThat(new JdbcTemplate(main).queryForRowSet("SELECT * FROM ordering_order"))
                    .returns(2, rows -> rows.getMetaData().getColumnCount());
                assertThat(log.messages()).isEmpty();

                var engine = context.getBean(OrderingEngine.class);
                var host = context.getBean(HostConnection.class);
                long users = 0;
                for (String name : new String[] {"shopTransactions", "mainTransactions"}) {
                  boolean joins = name.equals("shopTransactions");
                  var transactions =
                      new TransactionTemplate(
                          context.getBean(name, PlatformTransactionManager.class));
                  transactions.executeWithoutResult(
                      status -> {
                        new JdbcTemplate(shop).execute("SELECT 1");
                        engine.users().register(NewUser.named("Ada")).orElseThrow();
                        status.setRollbackOnly();
                      });
                  users += joins ? 0 : 1;
                  assertThat(TestDatabases.count(shop, "ordering_user")).as(name).isEqualTo(users);

                  transactions.executeWithoutResult(
                      status -> context.publishEvent(NewUser.named("Bob")));
                  users++;
                  assertThat(TestDatabases.count(shop, "ordering_user")).as(name).isEqualTo(users);
                }
                var manager = context.getBean("shopTransactions", PlatformTransactionManager.class);
                var transaction = manager.getTransaction(null);
                try {
                  assertThat(host.current()).isNotNull();
                } finally {
                  manager.rollback(transaction);
                }
              });
    }
  }
}
