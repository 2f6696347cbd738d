package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.AgroalJtaPools.REGISTRY;
import static io.orderingengine.jdbi.fixture.AgroalJtaPools.TRANSACTIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSourceListener;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.AgroalJtaPools;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Order;
import io.orderingengine.value.Outcome;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Tests that commands join the application's JTA transactions if the pool enlists its connections.
 */
@Tag("everything")
class JoinedJtaTransactionTest {
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private AgroalDataSource pool;
  private String prefix;
  private TestDatabase borrowed;
  private MugShopFixture shop;

  private void open(DatabaseKind kind) throws SQLException {
    pool =
        AgroalJtaPools.on(
            kind,
            new AgroalDataSourceListener() {
              @Override
              public void onWarning(String warning) {
                warnings.add(warning);
              }
            });
    if (kind == DatabaseKind.H2) { // this pool has a database of its own
      prefix = kind.newPrefix();
      Schema.in(pool).migrate();
    } else {
      borrowed = kind.take();
      prefix = borrowed.prefix();
    }
    shop = new MugShopFixture(joining(pool).build());
  }

  private JdbiStoreBuilder joining(DataSource pool) {
    return JdbiStore.of(pool)
        .sameForAllThreads(true)
        .tablePrefix(prefix)
        .lockTimeout(TestDatabase.LOCK_TIMEOUT)
        .joiningJta(REGISTRY::getTransactionStatus);
  }

  @AfterEach
  void close() throws Exception {
    TRANSACTIONS.setTransactionTimeout(0);
    if (TRANSACTIONS.getTransaction() != null) {
      TRANSACTIONS.rollback();
    }
    shop.close();
    long open = pool.getMetrics().activeCount();
    pool.close();
    if (borrowed != null) {
      borrowed.close();
    }
    assertThat(open).as("leaked connections").isZero();
    assertThat(warnings).as("warnings of the pool").isEmpty();
  }

  private void assertSold(int mugs) {
    shop.assertSold(shop.store, mugs);
  }

  @OnEachDatabase
  void orderIsCommittedOrRolledBackWithTransaction(DatabaseKind kind) throws Exception {
    open(kind);
    TRANSACTIONS.begin();
    shop.buy().orElseThrow();
    TRANSACTIONS.rollback();
    assertSold(0);

    TRANSACTIONS.begin();
    shop.buy().orElseThrow();
    shop.buy().orElseThrow();
    TRANSACTIONS.commit();
    assertSold(2);
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void suspendedTransactionIsNotJoined(DatabaseKind kind) throws Exception {
    open(kind);
    TRANSACTIONS.begin();
    Transaction outer = TRANSACTIONS.suspend();
    TRANSACTIONS.begin();
    shop.buy().orElseThrow();
    TRANSACTIONS.commit();
    TRANSACTIONS.resume(outer);
    shop.buy().orElseThrow();
    TRANSACTIONS.rollback();
    assertSold(1);
  }

  @OnEachDatabase(DatabaseKind.H2)
  void orderIsNotStoredIfTransactionIsRollbackOnly(DatabaseKind kind) throws Exception {
    open(kind);
    TRANSACTIONS.begin();
    TRANSACTIONS.setRollbackOnly();
    assertThatThrownBy(shop::buy).isInstanceOf(HostTransactionLostException.class);
    TRANSACTIONS.rollback();

    TRANSACTIONS.begin();
    shop.buy().orElseThrow();
    TRANSACTIONS.setRollbackOnly();
    shop.buy().orElseThrow();
    TRANSACTIONS.rollback();
    assertSold(0);
  }

  @OnEachDatabase(DatabaseKind.H2)
  void orderIsNotStoredIfTransactionTimesOut(DatabaseKind kind) throws Exception {
    open(kind);
    TRANSACTIONS.setTransactionTimeout(1);
    TRANSACTIONS.begin();
    shop.buy().orElseThrow();
    Waits.await("timed out").until(() -> TRANSACTIONS.getStatus() == Status.STATUS_ROLLEDBACK);
    assertThatThrownBy(shop::buy)
        .isInstanceOf(HostTransactionLostException.class)
        .hasMessageContaining("timed out");
    TRANSACTIONS.rollback();
    assertSold(0);
  }

  @OnEachDatabase(DatabaseKind.H2)
  void checkoutsInSynchronizationCallbacksAreCommitted(DatabaseKind kind) throws Exception {
    open(kind);
    List<Outcome<Order>> orders = new ArrayList<>();
    TRANSACTIONS.begin();
    TRANSACTIONS
        .getTransaction()
        .registerSynchronization(
            new Synchronization() {
              @Override
              public void beforeCompletion() {
                orders.add(shop.buy());
              }

              @Override
              public void afterCompletion(int status) {
                orders.add(shop.buy());
              }
            });
    TRANSACTIONS.commit();
    assertThat(orders).hasSize(2).allMatch(Outcome::isAccepted);
    assertSold(2);
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void poolIsRejectedIfItDoesNotEnlistConnections(DatabaseKind kind) throws Exception {
    open(kind);
    String url = url();
    for (boolean autoCommit : List.of(true, false)) {
      try (var hikari = new HikariDataSource()) {
        hikari.setJdbcUrl(url);
        hikari.setAutoCommit(autoCommit);
        assertRejectedInTransaction(hikari);
      }
    }
    assertSold(0);
  }

  /**
   * Tomcat's pool does not roll back a returned connection, so the next borrower gets the open
   * transaction.
   */
  @OnEachDatabase(soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void tomcatPoolIsRejectedIfItDoesNotEnlistConnections(DatabaseKind kind) throws Exception {
    open(kind);
    String url = url();
    var tomcat = new org.apache.tomcat.jdbc.pool.DataSource();
    tomcat.setUrl(url);
    tomcat.setDriverClassName(DriverManager.getDriver(url).getClass().getName());
    tomcat.setDefaultAutoCommit(false);
    tomcat.setInitialSize(1);
    tomcat.setMinIdle(1);
    try {
      assertRejectedInTransaction(tomcat);
    } finally {
      tomcat.close();
    }
    assertSold(0);
  }

  private void assertRejectedInTransaction(DataSource nonEnlistingPool) throws Exception {
    try (MugShopFixture alone =
        shop.restartedWith(joining(nonEnlistingPool).reserveConnections(false).build())) {
      TRANSACTIONS.begin();
      assertThatThrownBy(alone::buy)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("takes no part in the JTA transaction");
      TRANSACTIONS.commit();
    }
  }

  /** Payara's XA pools and Open Liberty report auto-commit on enlisted connections. */
  @OnEachDatabase
  void transactionIsJoinedEvenIfConnectionReportsAutoCommit(DatabaseKind kind) throws Exception {
    open(kind);
    DataSource server =
        new DelegatingDataSource(pool) {
          @Override
          public Connection getConnection() throws SQLException {
            return JdbcProxy.of(
                Connection.class,
                pool.getConnection(),
                (method, proceed) -> method.equals("getAutoCommit") ? true : proceed.call());
          }
        };
    try (MugShopFixture onServer = shop.restartedWith(joining(server).build())) {
      TRANSACTIONS.begin();
      onServer.buy().orElseThrow();
      TRANSACTIONS.rollback();
      inTransaction(onServer::buy).orElseThrow();
    }
    assertSold(1);
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void transactionIsJoinedIfPoolDisablesAutoCommit(DatabaseKind kind) throws Exception {
    open(kind);
    try (AgroalDataSource manual = AgroalJtaPools.withoutAutoCommit(url());
        MugShopFixture onManual = shop.restartedWith(joining(manual).build())) {
      TRANSACTIONS.begin();
      onManual.buy().orElseThrow();
      TRANSACTIONS.rollback();
      inTransaction(onManual::buy).orElseThrow();
    }
    assertSold(1);
  }

  private String url() {
    return pool.getConfiguration()
        .connectionPoolConfiguration()
        .connectionFactoryConfiguration()
        .jdbcUrl();
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void callsSucceedWhenCallersOutnumberConnections(DatabaseKind kind) throws Exception {
    open(kind);
    ConcurrentCallers.run(
        40, i -> i % 2 == 0 ? shop.buy().orElseThrow() : inTransaction(shop::buy));
    assertSold(40);
  }

  private static <T> T inTransaction(Callable<T> work) {
    try {
      TRANSACTIONS.begin();
      T result = work.call();
      TRANSACTIONS.commit();
      return result;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
