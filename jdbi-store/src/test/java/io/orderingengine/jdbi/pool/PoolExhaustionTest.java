package io.orderingengine.jdbi.pool;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.PageRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the engine makes progress while its callers hold all pool connections except the
 * engine's reserved connections. Web requests cause this situation with Spring Boot's default
 * settings. If the engine stalled, the pool would time out and the test would fail.
 */
@Timeout(value = PoolExhaustionTest.POOL_TIMEOUT, threadMode = ThreadMode.SEPARATE_THREAD)
@Tag("everything")
class PoolExhaustionTest {
  static final int POOL_TIMEOUT = 30;
  private static final int CALLERS = 40;
  private static final int ORDERS = 400;

  private static HikariDataSource pool(TestDatabase database, int connections) {
    return pool(database.unpooled(), connections);
  }

  private static HikariDataSource pool(DataSource database, int connections) {
    var config = new HikariConfig();
    config.setDataSource(database);
    config.setMaximumPoolSize(connections);
    config.setConnectionTimeout(SECONDS.toMillis(POOL_TIMEOUT));
    return new HikariDataSource(config);
  }

  private static OrderingStore store(TestDatabase database, HikariDataSource pool) {
    return JdbiStore.of(pool).sameForAllThreads(true).tablePrefix(database.prefix()).build();
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void callsSucceedWhenCallersOutnumberConnections(DatabaseKind kind) {
    try (TestDatabase database = kind.take();
        HikariDataSource pool = pool(database, 10);
        MugShopFixture shop = new MugShopFixture(store(database, pool))) {
      Jdbi requests = Jdbi.create(pool);
      var left = new AtomicInteger(ORDERS);
      ConcurrentCallers.run(
          CALLERS,
          i -> {
            while (left.getAndDecrement() > 0) {
              requests.useHandle(request -> orderAndRead(shop));
            }
            return i;
          });
      shop.assertSold(shop.store, ORDERS);
    }
  }

  private static void orderAndRead(MugShopFixture shop) {
    Order order = shop.buy().orElseThrow();
    assertThat(shop.engine.orders().find(order.id())).contains(order);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 10})
  void twoEnginesWorkWhilePoolIsExhausted(int connections) throws SQLException {
    try (TestDatabase database = DatabaseKind.POSTGRESQL.take();
        HikariDataSource pool = pool(database, connections);
        MugShopFixture shop = new MugShopFixture(store(database, pool));
        MugShopFixture other = shop.restartedWith(store(database, pool))) {
      List<Connection> others = borrowAllExcept(pool, Math.max(1, reserveSize(connections)));
      assertAllCallsSucceed(shop);
      assertAllCallsSucceed(other);
      closeAll(others);
    }
  }

  private static void assertAllCallsSucceed(MugShopFixture shop) {
    Orders orders = shop.engine.orders();
    Order order = shop.buy().orElseThrow();
    assertThat(orders.forUser(shop.user).page(OrderQuery.all(), PageRequest.newestFirst(1)).items())
        .containsExactly(order);
    assertThat(orders.cancel(order.id()).isAccepted()).isTrue();
    assertThat(TestMaintenance.expireOrders(shop.engine)).isZero();
  }

  /**
   * The audit borrows its own connection, so the reserved connections stay free for other calls.
   */
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 10})
  void callsSucceedDuringAuditWhilePoolIsExhausted(int connections) throws Exception {
    var begun = new CountDownLatch(1);
    var end = new CountDownLatch(1);
    try (TestDatabase database = DatabaseKind.POSTGRESQL.take();
        HikariDataSource pool = pool(database, connections);
        MugShopFixture shop = new MugShopFixture(store(database, pool))) {
      CompletableFuture<AuditReport> audit =
          CompletableFuture.supplyAsync(
              () ->
                  shop.engine.audit(
                      share -> {
                        begun.countDown();
                        await(end);
                      }));
      begun.await();
      List<Connection> others = borrowAllExcept(pool, 1 + reserveSize(connections - 1));
      CompletableFuture<Connection> another = CompletableFuture.supplyAsync(() -> borrow(pool));
      long later = System.nanoTime() + MILLISECONDS.toNanos(500);
      while (System.nanoTime() < later) {
        assertAllCallsSucceed(shop);
      }
      closeAll(others);
      another.get().close();
      end.countDown();
      assertThat(audit.get().isClean()).isTrue();
    }
  }

  private static Connection borrow(DataSource pool) {
    try {
      return pool.getConnection();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * The pool is so slow that the engine must renew its reserved connections while the audit is
   * still waiting for a connection.
   */
  @Test
  void auditSucceedsWithSlowPool() {
    try (TestDatabase database = DatabaseKind.H2.take();
        var pool =
            new HikariDataSource() {
              @Override
              public Connection getConnection() throws SQLException {
                LockSupport.parkNanos(MILLISECONDS.toNanos(200));
                return super.getConnection();
              }
            }) {
      pool.setDataSource(database.unpooled());
      try (MugShopFixture shop = new MugShopFixture(store(database, pool))) {
        assertThat(shop.engine.audit().drifts()).isEmpty();
      }
    }
  }

  /**
   * The engine must close its connections itself, because a pool cannot abort a borrowed H2
   * connection.
   */
  @Test
  void engineReleasesConnectionsOfClosedPool() throws Exception {
    DataSource database = DatabaseKind.H2.newDatabase();
    Schema.in(database).migrate();
    HikariDataSource pool = pool(database, 10);
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(JdbiStore.of(pool).build())
            .commandTimeout(Duration.ofMillis(100))
            .build()) {
      engine.users().register(NewUser.named("Ada")).orElseThrow();
      pool.close();
      assertThatThrownBy(() -> engine.users().register(NewUser.named("Bob")))
          .isInstanceOf(StoreUnavailableException.class);
      String others = "SELECT COUNT(*) - 1 FROM information_schema.sessions";
      Waits.await("all are closed")
          .until(
              () ->
                  Jdbi.create(database)
                      .withHandle(
                          handle -> handle.createQuery(others).mapTo(int.class).one() == 0));
    }
  }

  @Test
  void connectionsAreReturnedWhenUnclosedStoreIsGarbageCollected() throws Exception {
    try (TestDatabase database = DatabaseKind.H2.take();
        HikariDataSource pool = pool(database, 10)) {
      assertThat(store(database, pool).reserveIds(1)).isPositive();
      Waits.await("all connections are returned")
          .until(
              () -> {
                System.gc();
                return pool.getHikariPoolMXBean().getActiveConnections() == 0;
              });
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * The server terminates the engine's reserved connections while callers hold all other
   * connections of the pool.
   */
  @Test
  void callsSucceedAfterFailoverWhilePoolIsExhausted() throws SQLException {
    DataSource server = DatabaseKind.POSTGRESQL.newDatabase();
    Schema.in(server).migrate();
    try (HikariDataSource pool = pool(server, 10);
        MugShopFixture shop = new MugShopFixture(JdbiStore.of(pool).build())) {
      List<Connection> others = borrowAllExcept(pool, reserveSize(10));
      Jdbi.create(server)
          .useHandle(
              handle ->
                  handle.execute(
                      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                          + " WHERE datname = current_database() AND pid <> pg_backend_pid()"));
      assertAllCallsSucceed(shop);
      closeAll(others);
    }
  }

  private static int reserveSize(int connections) {
    return Math.min(2, connections / 2);
  }

  /**
   * Borrows all connections that are left in the pool, given that the engines hold {@code reserved}
   * connections.
   */
  private static List<Connection> borrowAllExcept(HikariDataSource pool, int reserved)
      throws SQLException {
    List<Connection> others = new ArrayList<>();
    for (int i = reserved; i < pool.getMaximumPoolSize(); i++) {
      others.add(pool.getConnection());
    }
    return others;
  }

  private static void closeAll(List<Connection> connections) throws SQLException {
    for (Connection each : connections) {
      each.close();
    }
  }

  /**
   * The engine regularly replaces its reserved connections, so that the pool can retire old
   * connections and does not report a leak. The number of reserved connections never drops during a
   * replacement.
   */
  @Test
  void idleEngineRenewsReservedConnections() throws Exception {
    try (TestDatabase database = DatabaseKind.H2.take();
        var pool = new CountingPool(database.unpooled());
        MugShopFixture shop = new MugShopFixture(store(database, pool))) {
      Waits.await("the reserve is full").until(() -> pool.active.get() == reserveSize(10));
      pool.minActive.set(Integer.MAX_VALUE);
      int totalBorrowed = pool.totalBorrowed.get();
      Waits.await("the connections were renewed")
          .until(() -> pool.totalBorrowed.get() >= totalBorrowed + 4);
      assertThat(pool.minActive.get()).isEqualTo(reserveSize(10));
      shop.assertSells();
    }
  }

  /** A pool that counts its borrowed connections. */
  private static final class CountingPool extends HikariDataSource {
    final AtomicInteger totalBorrowed = new AtomicInteger();
    final AtomicInteger active = new AtomicInteger();
    final AtomicInteger minActive = new AtomicInteger();

    CountingPool(DataSource database) {
      setDataSource(database);
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = super.getConnection();
      totalBorrowed.incrementAndGet();
      active.incrementAndGet();
      return JdbcProxy.of(
          Connection.class,
          connection,
          (method, proceed) -> {
            if (method.equals("close")) {
              minActive.accumulateAndGet(active.decrementAndGet(), Math::min);
            }
            return proceed.call();
          });
    }
  }
}
