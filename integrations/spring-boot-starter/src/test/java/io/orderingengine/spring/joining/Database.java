package io.orderingengine.spring.joining;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.spring.joining.Setup.Manager;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;

/** The pool and the proxies of a setup, and a second connection that sees only committed rows. */
final class Database implements AutoCloseable {
  private static final int POOL_SIZE = 10;

  final Setup setup;
  final WatchedPool pool;
  final Checkout cart;

  /** The data source for which Spring binds a transaction's connection. */
  final DataSource managed;

  /** The data source that the application injects. */
  final DataSource injected;

  final AutoCloseable realPool;
  private final Connection observer;
  private final long earlierOrders;
  private final LocalContainerEntityManagerFactoryBean entities =
      new LocalContainerEntityManagerFactoryBean();

  /** Uses tables on H2 that all tests share, because creating them takes longer than most tests. */
  Database(Setup setup) throws SQLException {
    this(setup, "jdbc:h2:mem:joining;DB_CLOSE_DELAY=-1;QUERY_CACHE_SIZE=64");
  }

  Database(Setup setup, String url) throws SQLException {
    this.setup = setup;
    observer = DriverManager.getConnection(url);
    DataSource real =
        setup.manager() == Manager.JTA
            ? Narayana.enlistingPool(url, setup.autoCommit(), POOL_SIZE)
            : hikari(url, setup.autoCommit());
    realPool = (AutoCloseable) real;
    pool = new WatchedPool(real);
    managed = setup.isLazy() ? new LazyConnectionDataSourceProxy(pool) : pool;
    injected = setup.isTransactionAware() ? new TransactionAwareDataSourceProxy(managed) : managed;
    Schema.in(pool).migrate();
    earlierOrders = allOrders();
    try (var engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(JdbiStore.of(pool).sameForAllThreads(true).allowSeparateCommits(true).build())
            .build()) {
      var ada = engine.users().register(NewUser.named("Ada")).orElseThrow();
      var mug = engine.catalog().add(NewProduct.named("Mug", Money.of(1), 100_000)).orElseThrow();
      cart = Checkout.by(ada.id()).item(mug.onlyOption().id(), 1);
    }
  }

  static HikariDataSource hikari(String url, boolean autoCommit) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setAutoCommit(autoCommit);
    pool.setMaximumPoolSize(POOL_SIZE);
    pool.setMinimumIdle(1);
    pool.setConnectionTimeout(10_000);
    return pool;
  }

  PlatformTransactionManager newManager() {
    return switch (setup.manager()) {
      case JDBC -> new DataSourceTransactionManager(injected);
      case JPA -> jpa("DELAYED_ACQUISITION_AND_HOLD");
      case JPA_RELEASING -> jpa("DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION");
      case JTA -> Narayana.manager();
    };
  }

  private JpaTransactionManager jpa(String handlingMode) {
    if (entities.getObject() == null) {
      entities.setDataSource(managed);
      entities.setManagedTypes(PersistenceManagedTypes.of());
      entities.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      entities.setJpaPropertyMap(Map.of("hibernate.connection.handling_mode", handlingMode));
      entities.afterPropertiesSet();
    }
    return new JpaTransactionManager(entities.getObject());
  }

  long committedOrders() throws SQLException {
    return allOrders() - earlierOrders;
  }

  private long allOrders() throws SQLException {
    try (var statement = observer.prepareStatement("SELECT COUNT(*) FROM ordering_order");
        var rows = statement.executeQuery()) {
      rows.next();
      return rows.getLong(1);
    }
  }

  @Override
  public void close() {
    try (observer;
        realPool) {
      entities.destroy();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
