package io.orderingengine.jdbi.pool;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.contract.Crowd;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.Polling;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Order;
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
 * Callers may hold every other connection of the pool while they wait for the engine, as web
 * requests do on Spring Boot with its default settings. A stall would last for the pool's timeout.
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
    return JdbiStore.of(pool).tablePrefix(database.prefix()).build();
  }

  @OnEachDatabase
  void aCrowdIsServed(DatabaseKind kind) {
    try (TestDatabase database = kind.take();
        HikariDataSource pool = pool(database, 10);
        MugShopFixture shop = new MugShopFixture(store(database, pool))) {
      Jdbi requests = Jdbi.create(pool);
      var left = new AtomicInteger(ORDERS);
      Crowd.of(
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
  void everyCallOfTwoEnginesGoesOn(int connections) throws SQLException {
    try (TestDatabase database = DatabaseKind.POSTGRESQL.take();
        HikariDataSource pool = pool(database, connections);
        MugShopFixture shop = new MugShopFixture(store(database, pool));
        MugShopFixture other = shop.startedAnew(store(database, pool))) {
      List<Connection> others = takeAllOthers(pool, Math.max(1, kept(connections)));
      everyCall(shop);
      everyCall(other);
      giveBack(others);
    }
  }

  private static void everyCall(MugShopFixture shop) {
    Orders orders = shop.engine.orders();
    Order order = shop.buy().orElseThrow();
    assertThat(orders.forUser(shop.user).page(PageRequest.newestFirst(1)).items())
        .containsExactly(order);
    assertThat(orders.cancel(order.id()).isAccepted()).isTrue();
    assertThat(orders.expireUnpaid(1)).isZero();
  }

  /** A long report has a connection of its own. */
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 10})
  void everyCallGoesOnDuringAnAudit(int connections) throws Exception {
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
      List<Connection> others = takeAllOthers(pool, 1 + kept(connections - 1));
      CompletableFuture<Connection> another = CompletableFuture.supplyAsync(() -> take(pool));
      long later = System.nanoTime() + MILLISECONDS.toNanos(500);
      while (System.nanoTime() < later) {
        everyCall(shop);
      }
      giveBack(others);
      another.get().close();
      end.countDown();
      assertThat(audit.get().isClean()).isTrue();
    }
  }

  private static Connection take(DataSource pool) {
    try {
      return pool.getConnection();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The connections that the engine has get old while it waits for another. */
  @Test
  void anAuditBeginsThoughThePoolIsSlow() {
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

  /** H2 has no way for the pool to abort a connection that somebody has. */
  @Test
  void theEngineKeepsNoneOfAClosedPool() throws Exception {
    DataSource database = DatabaseKind.H2.newDatabase();
    Schema.in(database).createIfMissing();
    HikariDataSource pool = pool(database, 10);
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .store(JdbiStore.of(pool).build())
            .commandTimeout(Duration.ofMillis(100))
            .build()) {
      engine.users().register(NewUser.named("Ada")).orElseThrow();
      pool.close();
      assertThatThrownBy(() -> engine.users().register(NewUser.named("Bob")))
          .isInstanceOf(StoreUnavailableException.class);
      String others = "SELECT COUNT(*) - 1 FROM information_schema.sessions";
      Polling.until(
          "all are closed",
          () ->
              Jdbi.create(database)
                  .withHandle(handle -> handle.createQuery(others).mapTo(int.class).one() == 0));
    }
  }

  @Test
  void aStoreThatNobodyClosesGivesThemBack() throws Exception {
    try (TestDatabase database = DatabaseKind.H2.take();
        HikariDataSource pool = pool(database, 10)) {
      assertThat(store(database, pool).reserveIds(1)).isPositive();
      Polling.until(
          "all are back",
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

  /** The engine's own connections are lost while callers hold the others. */
  @Test
  void everyCallGoesOnAfterAFailover() throws SQLException {
    DataSource server = DatabaseKind.POSTGRESQL.newDatabase();
    Schema.in(server).createIfMissing();
    try (HikariDataSource pool = pool(server, 10);
        MugShopFixture shop = new MugShopFixture(JdbiStore.of(pool).build())) {
      List<Connection> others = takeAllOthers(pool, kept(10));
      Jdbi.create(server)
          .useHandle(
              handle ->
                  handle.execute(
                      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                          + " WHERE datname = current_database() AND pid <> pg_backend_pid()"));
      everyCall(shop);
      giveBack(others);
    }
  }

  private static int kept(int connections) {
    return Math.min(2, connections / 2);
  }

  /** Takes all connections but those that the engines have. */
  private static List<Connection> takeAllOthers(HikariDataSource pool, int engines)
      throws SQLException {
    List<Connection> others = new ArrayList<>();
    for (int i = engines; i < pool.getMaximumPoolSize(); i++) {
      others.add(pool.getConnection());
    }
    return others;
  }

  private static void giveBack(List<Connection> connections) throws SQLException {
    for (Connection each : connections) {
      each.close();
    }
  }

  /**
   * The pool can replace old connections, and does not take them for lost, though the engine never
   * gives back its last ones.
   */
  @Test
  void anIdleEngineRenewsItsConnections() throws Exception {
    try (TestDatabase database = DatabaseKind.H2.take();
        var pool = new CountingPool(database.unpooled());
        MugShopFixture shop = new MugShopFixture(store(database, pool))) {
      Polling.until("it has its connections", () -> pool.out.get() == kept(10));
      pool.least.set(Integer.MAX_VALUE);
      int lent = pool.lent.get();
      Polling.until("it has had others", () -> pool.lent.get() >= lent + 4);
      assertThat(pool.least.get()).isEqualTo(kept(10));
      shop.assertSells();
    }
  }

  /** A pool that counts what it lends. */
  private static final class CountingPool extends HikariDataSource {
    final AtomicInteger lent = new AtomicInteger();
    final AtomicInteger out = new AtomicInteger();
    final AtomicInteger least = new AtomicInteger();

    CountingPool(DataSource database) {
      setDataSource(database);
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = super.getConnection();
      lent.incrementAndGet();
      out.incrementAndGet();
      return JdbcProxy.of(
          Connection.class,
          connection,
          (method, proceed) -> {
            if (method.equals("close")) {
              least.accumulateAndGet(out.decrementAndGet(), Math::min);
            }
            return proceed.call();
          });
    }
  }
}
