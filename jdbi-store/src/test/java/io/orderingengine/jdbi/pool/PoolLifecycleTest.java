package io.orderingengine.jdbi.pool;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.druid.pool.DruidDataSource;
import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.transaction.TransactionIntegration;
import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.AgroalJtaPools;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.value.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSource;
import org.apache.tomcat.jdbc.pool.ConnectionPool;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the store adapts when its pool is suspended, closed, resized or emptied at run time.
 */
@Tag("everything")
class PoolLifecycleTest {
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(200);
  private static final int CALLERS = 40;

  private final DataSource database = H2Databases.inMemory();

  PoolLifecycleTest() {
    Schema.in(database).migrate();
  }

  private HikariDataSource hikari(int size) {
    var pool = new HikariDataSource();
    pool.setDataSource(database);
    pool.setMaximumPoolSize(size);
    pool.setAllowPoolSuspension(true);
    return pool;
  }

  /** Returns a pool that records which threads request connections. */
  private HikariDataSource watchedHikari(Set<Thread> borrowers) {
    var pool =
        new HikariDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            borrowers.add(Thread.currentThread());
            return super.getConnection();
          }
        };
    pool.setDataSource(database);
    pool.setAllowPoolSuspension(true);
    return pool;
  }

  /**
   * Returns a Tomcat pool that reopens if it is used after {@code close}. Tomcat 10.1.50 does this,
   * but 11.0.29 does not.
   */
  private org.apache.tomcat.jdbc.pool.DataSource tomcat() {
    var pool =
        new org.apache.tomcat.jdbc.pool.DataSource() {
          @Override
          public synchronized ConnectionPool createPool() throws SQLException {
            if (this.pool == null) {
              this.pool = new ConnectionPool(getPoolProperties());
            }
            return this.pool;
          }
        };
    pool.setDataSource(database);
    pool.setInitialSize(1);
    return pool;
  }

  private DruidDataSource druid() throws SQLException {
    var pool = new DruidDataSource();
    try (Connection connection = database.getConnection()) {
      pool.setUrl(connection.getMetaData().getURL());
    }
    return pool;
  }

  private static MugShopFixture shop(DataSource pool) {
    return new MugShopFixture(JdbiStore.of(pool).sameForAllThreads(true).build());
  }

  private static void awaitBorrowed(int count, HikariDataSource pool) {
    awaitBorrowed(count, pool.getHikariPoolMXBean()::getActiveConnections);
  }

  /**
   * Waits until the number of borrowed connections is stable at {@code count}. One poll is not
   * enough, because the number changes briefly when the connection reserve replaces a connection.
   */
  private static void awaitBorrowed(int count, IntSupplier borrowed) {
    var polls = new int[1];
    Waits.await(count + " connections are borrowed")
        .until(() -> (polls[0] = borrowed.getAsInt() == count ? polls[0] + 1 : 0) > 10);
  }

  private static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
    return supplyAsync(call, task -> new Thread(task).start());
  }

  /**
   * Asserts that a checkout fails with {@link StoreUnavailableException} after its command timeout.
   */
  private static void assertUnavailable(MugShopFixture shop) {
    try (OrderingEngine shortTimeoutEngine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(shop.store)
            .commandTimeout(SHORT_TIMEOUT)
            .build()) {
      Checkout cart = Checkout.by(shop.user).item(shop.mug, 1);
      assertThat(inBackground(() -> shortTimeoutEngine.orders().checkout(cart)))
          .failsWithin(MAX_WAIT)
          .withThrowableThat()
          .withCauseInstanceOf(StoreUnavailableException.class);
    }
  }

  private List<Integer> sessions() {
    String others = "SELECT session_id FROM information_schema.sessions";
    return Jdbi.create(database)
        .withHandle(
            handle ->
                handle
                    .createQuery(others + " WHERE session_id <> SESSION_ID()")
                    .mapTo(int.class)
                    .list());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void commandsWaitWhilePoolIsSuspended(boolean reserved) {
    try (HikariDataSource pool = hikari(10);
        MugShopFixture shop =
            new MugShopFixture(
                JdbiStore.of(new ProxyDataSource(pool)).reserveConnections(reserved).build())) {
      pool.getHikariPoolMXBean().suspendPool();
      assertUnavailable(shop);
      CompletableFuture<Outcome<Order>> waiting = inBackground(shop::buy);
      pool.getHikariPoolMXBean().resumePool();
      MugShopFixture.assertSold(waiting);
      shop.assertSold(shop.store, 1);
    }
  }

  @Test
  void connectionReserveIsRefilledAfterSuspendedPoolResumes() throws Exception {
    try (HikariDataSource pool = hikari(10);
        MugShopFixture shop = shop(pool)) {
      awaitBorrowed(2, pool);
      pool.getHikariPoolMXBean().suspendPool();
      pool.getHikariPoolMXBean().softEvictConnections();
      awaitBorrowed(0, pool);
      pool.getHikariPoolMXBean().resumePool();
      awaitBorrowed(2, pool);
      shop.assertSells();
    }
  }

  /** Each caller holds a connection during its checkout, as web requests do. */
  @Test
  void blockedCallersSucceedAfterPoolResumes() throws Exception {
    Set<Thread> borrowers = ConcurrentHashMap.newKeySet();
    try (HikariDataSource pool = watchedHikari(borrowers);
        MugShopFixture shop = shop(pool)) {
      pool.getHikariPoolMXBean().suspendPool();
      Waits.await("the reserve has queued up").until(() -> countSuspended(borrowers) == 2);
      Jdbi requests = Jdbi.create(pool);
      List<CompletableFuture<Outcome<Order>>> orders =
          Stream.generate(() -> inBackground(() -> requests.withHandle(held -> shop.buy())))
              .limit(CALLERS)
              .toList();
      Waits.await("the callers have queued up")
          .until(() -> countSuspended(borrowers) == 2 + CALLERS);
      pool.getHikariPoolMXBean().resumePool();
      orders.forEach(MugShopFixture::assertSold);
      shop.assertSold(shop.store, CALLERS);
    }
  }

  private static long countSuspended(Set<Thread> borrowers) {
    return borrowers.stream().filter(each -> each.getState() == Thread.State.WAITING).count();
  }

  @Test
  void disabledDruidPoolIsTreatedAsSuspended() throws Exception {
    try (DruidDataSource pool = druid();
        MugShopFixture shop = shop(pool)) {
      awaitBorrowed(2, pool::getActiveCount);
      pool.setEnable(false);
      awaitBorrowed(0, pool::getActiveCount);
      assertUnavailable(shop);
      pool.restart();
      shop.assertSells();
      awaitBorrowed(2, pool::getActiveCount);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void storeDoesNotReopenClosedTomcatPool(boolean reserved) throws Exception {
    org.apache.tomcat.jdbc.pool.DataSource pool = tomcat();
    try (MugShopFixture shop =
        new MugShopFixture(
            JdbiStore.of(pool).sameForAllThreads(true).reserveConnections(reserved).build())) {
      ConnectionPool first = pool.getPool();
      awaitBorrowed(reserved ? 2 : 0, first::getActive);
      pool.close();
      Waits.await("all connections are closed").until(() -> sessions().isEmpty());
      assertUnavailable(shop);
      assertThat(pool.getPoolSize()).isZero();
      pool.getConnection().close();
      shop.assertSells();
      awaitBorrowed(reserved ? 2 : 0, pool::getActive);
    } finally {
      pool.close();
    }
  }

  @Test
  void oneConnectionIsLeftForApplicationWhenPoolShrinks() throws Exception {
    try (HikariDataSource pool = hikari(10);
        MugShopFixture shop = shop(pool)) {
      awaitBorrowed(2, pool);
      pool.setMinimumIdle(2);
      pool.setMaximumPoolSize(2);
      pool.getHikariPoolMXBean().softEvictConnections();
      awaitBorrowed(1, pool);
      try (Connection held = pool.getConnection()) {
        shop.assertSells();
        assertThat(held.isValid(1)).isTrue();
      }
      pool.setMaximumPoolSize(1);
      awaitBorrowed(0, pool);
      shop.assertSells();
      awaitBorrowed(0, pool);
    }
  }

  @Test
  void connectionReserveGrowsWhenPoolGrows() throws Exception {
    try (HikariDataSource pool = hikari(1);
        MugShopFixture shop = shop(pool)) {
      pool.setMaximumPoolSize(2);
      awaitBorrowed(1, pool);
      pool.setMaximumPoolSize(4);
      awaitBorrowed(2, pool);
      shop.assertSells();
    }
  }

  @Test
  void connectionReserveIsEmptyWhileMinimumIdleIsZero() throws Exception {
    try (HikariDataSource pool = hikari(10);
        MugShopFixture shop = shop(pool)) {
      pool.setMinimumIdle(0);
      shop.assertSells();
      awaitBorrowed(0, pool);
      pool.setMinimumIdle(1);
      awaitBorrowed(2, pool);
    }
  }

  @Test
  void connectionReserveShrinksWhenTomcatPoolShrinks() throws Exception {
    org.apache.tomcat.jdbc.pool.DataSource pool = tomcat();
    try (MugShopFixture shop = shop(pool)) {
      pool.setMaxActive(2);
      awaitBorrowed(1, pool::getActive);
      shop.assertSells();
    } finally {
      pool.close();
    }
  }

  @Test
  void connectionReserveShrinksWhenDruidPoolShrinks() throws Exception {
    try (DruidDataSource pool = druid();
        MugShopFixture shop = shop(pool)) {
      awaitBorrowed(2, pool::getActiveCount);
      pool.setMaxActive(2);
      awaitBorrowed(1, pool::getActiveCount);
      shop.assertSells();
    }
  }

  @Test
  void connectionReserveShrinksWhenAgroalPoolShrinks() throws Exception {
    try (AgroalDataSource pool =
        AgroalJtaPools.on(DatabaseKind.H2, TransactionIntegration.none())) {
      Schema.in(pool).migrate();
      try (MugShopFixture shop = shop(pool)) {
        pool.getConfiguration().connectionPoolConfiguration().setMaxSize(2);
        awaitBorrowed(1, () -> (int) pool.getMetrics().activeCount());
        shop.assertSells();
      }
    }
  }

  @Test
  void evictedConnectionsAreReplacedWhileTheEngineIsBusy() throws Exception {
    try (HikariDataSource pool = hikari(4);
        MugShopFixture shop = shop(pool)) {
      Waits.await("the pool is full")
          .until(() -> pool.getHikariPoolMXBean().getTotalConnections() == 4);
      List<Integer> evicted = sessions();
      pool.getHikariPoolMXBean().softEvictConnections();
      Waits.await("the evicted connections are closed")
          .until(
              () ->
                  !shop.buyTooMany().isAccepted()
                      && sessions().stream().noneMatch(evicted::contains));
      awaitBorrowed(2, pool);
    }
  }

  @Test
  void connectionIsBorrowedOnCallingThreadIfReserveIsDisabled() {
    Set<Thread> borrowers = ConcurrentHashMap.newKeySet();
    try (HikariDataSource pool = watchedHikari(borrowers);
        JdbiStore store =
            JdbiStore.of(pool).sameForAllThreads(true).reserveConnections(false).build()) {
      assertThat(store.reserveIds(1)).isPositive();
      assertThat(borrowers).containsOnly(Thread.currentThread());
      assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
    }
  }
}
