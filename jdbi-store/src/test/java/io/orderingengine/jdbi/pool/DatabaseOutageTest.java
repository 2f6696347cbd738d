package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.RunningMaintenance;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.event.Delivery;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MultiOptionShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.UserId;
import io.orderingengine.value.PageRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Tests the engine while its database is down, and after its commit markers were deleted. */
@Tag("everything")
class DatabaseOutageTest {
  private static final Duration COMMAND_TIMEOUT = Duration.ofMillis(500);

  /** A pool whose {@code getConnection} blocks while the database is down. */
  private static final class BlockingPool extends DelegatingDataSource {
    final Semaphore waiting = new Semaphore(0);
    final Semaphore recovered = new Semaphore(0);
    volatile boolean isDown;

    BlockingPool(DataSource database) {
      super(database);
    }

    @Override
    public Connection getConnection() throws SQLException {
      if (isDown) {
        waiting.release();
        recovered.acquireUninterruptibly();
      }
      return super.getConnection();
    }
  }

  @Test
  void closeDoesNotHangDuringOutage() throws Exception {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(DatabaseKind.POSTGRESQL, 10)) {
      var pool = new BlockingPool(shop.pool);
      OrderingEngine engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(shop.store(pool))
              .commandTimeout(COMMAND_TIMEOUT)
              .build();
      UserId ada = shop.users.get(0);
      ProductOptionId red = shop.skus.get(0);
      engine.orders().checkout(Checkout.by(ada).item(red, 1)).orElseThrow();
      pool.isDown = true;
      CompletableFuture<?> async =
          engine.orders().checkoutAsync(Checkout.by(ada).item(red, 1)).toCompletableFuture();
      assertThat(pool.waiting.tryAcquire(2, TimeUnit.MINUTES)).isTrue();
      long begin = System.nanoTime();
      engine.close();
      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofMinutes(1));
      pool.recovered.release(100);
      assertThat(async.handle((result, failure) -> "ended").get(2, TimeUnit.MINUTES))
          .isEqualTo("ended");
    }
  }

  @Test
  void idleEventRelayClosesPromptlyDuringOutage() throws Exception {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(DatabaseKind.H2, 10)) {
      var pool = new BlockingPool(shop.pool);
      OrderingEngine engine =
          OrderingEngine.builder().manualMaintenance().store(shop.store(pool)).events(true).build();
      MaintenanceSettings.of(engine.maintenance())
          .eventDelivery(Delivery.to(event -> {}).timeout(Duration.ofMinutes(2)));
      RunningMaintenance relay = engine.maintenance().start(MaintenanceTask.EVENTS);
      pool.isDown = true;
      assertThat(pool.waiting.tryAcquire(2, 2, TimeUnit.MINUTES)).as("both read").isTrue();
      long begin = System.nanoTime();
      relay.close();
      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofMinutes(1));
      pool.recovered.release(100);
      engine.close();
    }
  }

  /**
   * A pool that throws instead of returning a connection, as HikariCP does when the database is
   * down.
   */
  private static final class EmptyPool extends DelegatingDataSource {
    volatile boolean isEmpty;

    EmptyPool(DataSource database) {
      super(database);
    }

    @Override
    public Connection getConnection() throws SQLException {
      if (isEmpty) {
        throw new SQLTransientConnectionException("the pool has no connection");
      }
      return super.getConnection();
    }
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void callsThrowStoreUnavailableDuringOutage(DatabaseKind database) {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(database, 10)) {
      var pool = new EmptyPool(shop.pool);
      try (OrderingEngine engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(shop.store(pool))
              .commandTimeout(COMMAND_TIMEOUT)
              .build()) {
        Orders orders = engine.orders();
        Checkout cart = Checkout.by(shop.users.get(0)).item(shop.skus.get(0), 1);
        pool.isEmpty = true;
        assertThatThrownBy(() -> orders.checkout(cart))
            .isInstanceOf(StoreUnavailableException.class)
            .hasMessageContaining("the pool has no connection");
        assertThat(orders.checkoutAsync(cart))
            .failsWithin(Duration.ofSeconds(30))
            .withThrowableThat()
            .withCauseInstanceOf(StoreUnavailableException.class);
        assertThatThrownBy(
                () ->
                    orders
                        .forUser(shop.users.get(0))
                        .page(OrderQuery.all(), PageRequest.newestFirst(1)))
            .isInstanceOf(StoreUnavailableException.class);
        pool.isEmpty = false;
        orders.checkout(cart).orElseThrow();
      }
    }
  }

  /**
   * Commit markers are purged after days without use. This can also happen to the markers of an
   * engine that is idle but still running.
   */
  @OnEachDatabase(soakOnly = DatabaseKind.MYSQL)
  void checkoutsSucceedAfterCommitMarkersAreDeleted(DatabaseKind database) throws SQLException {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(database, 100);
        OrderingEngine engine =
            OrderingEngine.builder().manualMaintenance().store(shop.store()).build()) {
      Checkout cart = Checkout.by(shop.users.get(0)).item(shop.skus.get(0), 1);
      engine.orders().checkout(cart).orElseThrow();
      try (Connection connection = shop.pool.getConnection()) {
        assertThat(shop.execute(connection, "DELETE FROM ${prefix}commit_marker")).isPositive();
      }
      for (int i = 0; i < 20; i++) {
        engine.orders().checkout(cart).orElseThrow();
      }
      try (OrderingStore verificationStore = shop.store()) {
        StoreInvariants.assertHolds(verificationStore);
      }
    }
  }
}
