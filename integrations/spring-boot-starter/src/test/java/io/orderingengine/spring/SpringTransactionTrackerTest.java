package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests that the engine joins an open Spring transaction. Without an open transaction, the engine
 * must commit by itself, even if Spring has bound a connection to the thread.
 */
final class SpringTransactionTrackerTest {
  /**
   * A data source with auto-commit disabled, as in many pools, so that uncommitted changes are
   * lost.
   */
  private static final class ManualCommitDataSource extends DelegatingDataSource {
    ManualCommitDataSource() {
      super(new JdbcDataSource());
      ((JdbcDataSource) getTargetDataSource())
          .setUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = super.getConnection();
      connection.setAutoCommit(false);
      return connection;
    }
  }

  private final DataSource pool = new ManualCommitDataSource();
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
          .withPropertyValues(
              "ordering-engine.jobs=false", "ordering-engine.same-for-all-threads=true")
          .withBean(DataSource.class, () -> pool)
          .withBean(
              DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(pool));

  private static UserId register(ApplicationContext context) {
    NewUser ada = NewUser.named("Ada");
    return context.getBean(OrderingEngine.class).users().register(ada).orElseThrow().id();
  }

  private static boolean isCommitted(ApplicationContext context, UserId user) {
    return context.getBean(OrderingEngine.class).users().find(user).isPresent();
  }

  private static <R> R inTransaction(PlatformTransactionManager manager, Supplier<R> work) {
    return new TransactionTemplate(manager).execute(status -> work.get());
  }

  /**
   * Runs {@code work} in the after-commit callback of a new transaction, and returns the result.
   */
  private static <R> R afterCommit(PlatformTransactionManager manager, Supplier<R> work) {
    var result = new AtomicReference<R>();
    inTransaction(
        manager,
        () -> {
          TransactionSynchronizationManager.registerSynchronization(
              new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                  result.set(work.get());
                }
              });
          return true;
        });
    return result.get();
  }

  @Test
  void commandInAfterCommitCallbackIsCommitted() {
    application.run(
        context -> {
          var manager = context.getBean(DataSourceTransactionManager.class);
          assertThat(isCommitted(context, afterCommit(manager, () -> register(context)))).isTrue();
        });
  }

  /**
   * Begins a transaction, completes it with {@code end}, and runs {@code work} in its
   * after-completion callback.
   */
  private static <R> R afterCompletion(
      PlatformTransactionManager manager, Consumer<TransactionStatus> end, Supplier<R> work) {
    var result = new AtomicReference<R>();
    TransactionStatus transaction = manager.getTransaction(TransactionDefinition.withDefaults());
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public int getOrder() {
            return Ordered.HIGHEST_PRECEDENCE;
          }

          @Override
          public void afterCompletion(int status) {
            result.set(work.get());
          }
        });
    end.accept(transaction);
    return result.get();
  }

  private static UserId registerAfterRollback(
      ApplicationContext context, PlatformTransactionManager manager) {
    return afterCompletion(
        manager, manager::rollback, () -> inTransaction(manager, () -> register(context)));
  }

  @Test
  void transactionStartedAfterRollbackIsCommitted() {
    application.run(
        context -> {
          var manager = context.getBean(DataSourceTransactionManager.class);
          assertThat(isCommitted(context, registerAfterRollback(context, manager))).isTrue();
        });
  }

  @Test
  void transactionStartedAfterFailedCommitIsCommitted() {
    application.run(
        context -> {
          var manager = context.getBean(DataSourceTransactionManager.class);
          Consumer<TransactionStatus> failingCommit =
              transaction -> {
                new TransactionTemplate(manager)
                    .executeWithoutResult(TransactionStatus::setRollbackOnly);
                assertThatThrownBy(() -> manager.commit(transaction))
                    .isInstanceOf(UnexpectedRollbackException.class);
              };
          UserId ada =
              afterCompletion(
                  manager, failingCommit, () -> inTransaction(manager, () -> register(context)));
          assertThat(isCommitted(context, ada)).isTrue();
        });
  }

  /** The id of a user that was registered during context startup. */
  record EarlyUser(UserId id) {}

  @Configuration(proxyBeanMethods = false)
  static class Startup {
    @Bean
    EarlyUser early(ApplicationContext context, DataSourceTransactionManager manager) {
      return new EarlyUser(afterCommit(manager, () -> register(context)));
    }
  }

  @Test
  void commandInAfterCommitCallbackIsCommittedDuringStartup() {
    application
        .withUserConfiguration(Startup.class)
        .run(
            context ->
                assertThat(isCommitted(context, context.getBean(EarlyUser.class).id())).isTrue());
  }

  @Test
  void commandAfterRollbackIsCommittedWhenTransactionManagerIsNotABean() {
    application.run(
        context -> {
          var manager = new DataSourceTransactionManager(pool);
          var ada = new AtomicReference<UserId>();
          TransactionStatus transaction =
              manager.getTransaction(TransactionDefinition.withDefaults());
          TransactionSynchronizationManager.registerSynchronization(
              new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                  ada.set(inTransaction(manager, () -> register(context)));
                }
              });
          register(context);
          manager.rollback(transaction);
          assertThat(isCommitted(context, ada.get())).isTrue();
        });
  }

  @Test
  void engineJoinsOuterTransactionAfterNestedRollback() {
    application.run(
        context -> {
          var manager = context.getBean(DataSourceTransactionManager.class);
          var nested = new TransactionTemplate(manager);
          nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
          UserId rolledBack =
              new TransactionTemplate(manager)
                  .execute(
                      status -> {
                        nested.executeWithoutResult(TransactionStatus::setRollbackOnly);
                        status.setRollbackOnly();
                        return register(context);
                      });
          assertThat(isCommitted(context, rolledBack)).isFalse();
        });
  }

  /** Simulates JPA, which flushes and calls entity listeners during the commit. */
  @Test
  void commandIssuedDuringCommitIsRolledBackWhenCommitFails() {
    var rolledBack = new AtomicReference<UserId>();
    var flush = new AtomicReference<Runnable>();
    var manager =
        new DataSourceTransactionManager(pool) {
          private static final long serialVersionUID = 1;

          @Override
          protected void doCommit(DefaultTransactionStatus status) {
            flush.get().run();
            throw new IllegalStateException("a constraint is violated");
          }
        };
    application
        .withBean("flushing", PlatformTransactionManager.class, () -> manager)
        .run(
            context -> {
              flush.set(() -> rolledBack.set(register(context)));
              assertThatThrownBy(() -> inTransaction(manager, () -> true))
                  .hasMessageContaining("constraint");
              assertThat(isCommitted(context, rolledBack.get())).isFalse();
            });
  }

  @Test
  void engineJoinsTransactionStartedInAfterCommitCallback() {
    application.run(
        context -> {
          var manager = context.getBean(DataSourceTransactionManager.class);
          var another = new TransactionTemplate(manager);
          another.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
          UserId rolledBack =
              afterCommit(
                  manager,
                  () ->
                      another.execute(
                          status -> {
                            status.setRollbackOnly();
                            return register(context);
                          }));
          assertThat(isCommitted(context, rolledBack)).isFalse();
        });
  }

  /** A transaction manager for a resource other than the database, such as a message broker. */
  private static final class BrokerTransactionManager extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1;

    @Override
    protected Object doGetTransaction() {
      return "transaction";
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
  }

  @Test
  void commandInNonDatabaseTransactionIsCommitted() {
    application.run(
        context -> {
          UserId ada =
              inTransaction(
                  new BrokerTransactionManager(),
                  () -> {
                    new JdbcTemplate(pool).queryForList("SELECT 1");
                    return register(context);
                  });
          assertThat(isCommitted(context, ada)).isTrue();
        });
  }

  @Test
  void commandRollsBackWithDatabaseTransaction() {
    application.run(
        context -> {
          var template =
              new TransactionTemplate(context.getBean(DataSourceTransactionManager.class));
          UserId rolledBack =
              template.execute(
                  status -> {
                    status.setRollbackOnly();
                    return register(context);
                  });
          assertThat(isCommitted(context, rolledBack)).isFalse();
        });
  }

  @Test
  void engineJoinsDatabaseTransactionAfterNestedBrokerTransactionCommits() {
    application
        .withBean(BrokerTransactionManager.class)
        .run(
            context -> {
              UserId rolledBack =
                  new TransactionTemplate(context.getBean(DataSourceTransactionManager.class))
                      .execute(
                          status -> {
                            inTransaction(
                                context.getBean(BrokerTransactionManager.class), () -> true);
                            status.setRollbackOnly();
                            return register(context);
                          });
              assertThat(isCommitted(context, rolledBack)).isFalse();
            });
  }
}
