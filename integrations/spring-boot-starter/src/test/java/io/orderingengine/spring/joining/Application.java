package io.orderingengine.spring.joining;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.spring.SpringTransactions;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.util.ClassUtils;

/** A shop with one engine, and with transaction managers for the engine's database and another. */
final class Application implements AutoCloseable {
  private static final ThreadLocal<Connection> CURRENT = new ThreadLocal<>();

  final Database database;
  final Joining joining;
  final PlatformTransactionManager manager;
  final PlatformTransactionManager otherManager;

  private final HikariDataSource otherPool = Database.hikari("jdbc:h2:mem:other", false);
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final OrderingEngine engine;

  Application(Database database, Joining joining) {
    this(database, joining, database.newManager());
  }

  Application(
      Database database,
      Joining joining,
      PlatformTransactionManager manager,
      PlatformTransactionManager... moreManagers) {
    this(database, joining, false, manager, moreManagers);
  }

  static Application withSeparateCommits(Database database, PlatformTransactionManager manager) {
    return new Application(database, Joining.STARTER, true, manager);
  }

  private Application(
      Database database,
      Joining joining,
      boolean allowsSeparateCommits,
      PlatformTransactionManager manager,
      PlatformTransactionManager... moreManagers) {
    this.database = database;
    this.joining = joining;
    this.manager = manager;
    otherManager = new DataSourceTransactionManager(otherPool);
    JdbiStoreBuilder store = JdbiStore.of(database.pool).sameForAllThreads(true);
    engine =
        switch (joining) {
          case STARTER -> start(allowsSeparateCommits);
          case TYPED ->
              open(
                  manager instanceof JtaTransactionManager
                      ? store.joiningJta(
                          Narayana.REGISTRY::getTransactionStatus,
                          Narayana.REGISTRY::setRollbackOnly)
                      : store.joining(SpringTransactions.of(manager, moreManagers)));
          case MANUAL -> open(store.joining(HostConnection.tracking(CURRENT::get)));
        };
  }

  private static OrderingEngine open(JdbiStoreBuilder store) {
    return OrderingEngine.builder().manualMaintenance().store(store.build()).build();
  }

  private OrderingEngine start(boolean allowsSeparateCommits) {
    TestPropertyValues.of(
            "ordering-engine.jobs=false",
            "ordering-engine.same-for-all-threads=true",
            "ordering-engine.allow-separate-commits=" + allowsSeparateCommits)
        .applyTo(context);
    context.registerBean(DataSource.class, () -> database.injected);
    context.registerBean(
        "own", PlatformTransactionManager.class, () -> manager, bean -> bean.setPrimary(true));
    context.registerBean("other", PlatformTransactionManager.class, () -> otherManager);
    context.register(
        ClassUtils.resolveClassName(
            "io.orderingengine.spring.OrderingEngineAutoConfiguration", null));
    context.refresh();
    return context.getBean(OrderingEngine.class);
  }

  /** Runs a query of the application, for which Spring binds a connection to the current scope. */
  void query() {
    new JdbcTemplate(database.injected).execute("SELECT 1");
  }

  void readWithEngine() {
    assertThat(engine.users().find(database.cart.userId())).isPresent();
  }

  void checkout() {
    engine.orders().place(database.cart).orElseThrow();
  }

  /** Checks out in a manual transaction, on Spring's connection unless that has a transaction. */
  void checkoutManually(Cell cell) {
    try {
      Connection connection =
          cell.isInTransaction()
              ? database.pool.getConnection()
              : DataSourceUtils.getConnection(database.injected);
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
      CURRENT.set(connection);
      try {
        checkout();
        if (!cell.isUndone(joining)) {
          connection.commit();
        }
      } finally {
        CURRENT.remove();
        connection.rollback();
        connection.setAutoCommit(autoCommit);
        DataSourceUtils.releaseConnection(
            connection, cell.isInTransaction() ? null : database.injected);
      }
    } catch (SQLException e) {
      throw new IllegalStateException("the application's own JDBC call failed", e);
    }
  }

  @Override
  public void close() {
    engine.close();
    context.close();
    otherPool.close();
  }
}
