package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.RunningMaintenance;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that no engine thread is left running after {@code close}. Like an application server, the
 * test identifies the application's threads by their context class loader.
 */
@Tag("everything")
class ThreadLeakTest {
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  /**
   * How long the test waits for threads to end. This is shorter than the threads' idle timeout, so
   * that an idle timeout cannot make the test pass.
   */
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

  private final ClassLoader server = Thread.currentThread().getContextClassLoader();
  private final ClassLoader application = new ClassLoader(server) {};
  private final HikariDataSource pool = new HikariDataSource();

  @BeforeEach
  void deploy() {
    pool.setDataSource(H2Databases.inMemory());
    pool.setMaximumPoolSize(3);
    pool.setAllowPoolSuspension(true);
    Schema.in(pool).migrate();
    Thread.currentThread().setContextClassLoader(application);
  }

  @AfterEach
  void undeploy() {
    Thread.currentThread().setContextClassLoader(server);
    pool.close();
  }

  private List<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getContextClassLoader() == application)
        .filter(thread -> thread.getName().startsWith("ordering-engine"))
        .toList();
  }

  private void assertThreadsEnd() throws InterruptedException {
    long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
    for (Thread thread : threads()) {
      thread.join(Math.max(1, Duration.ofNanos(end - System.nanoTime()).toMillis()));
    }
    assertThat(threads()).isEmpty();
    assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
  }

  private OrderingEngineBuilder engine() {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(JdbiStore.of(pool).build())
        .events(true);
  }

  private static Checkout cart(OrderingEngine engine) {
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(100));
    UserId user = engine.users().register(ada).orElseThrow().id();
    NewProduct product = NewProduct.of("Acme", "Mug").option("red", Money.of(1), 10);
    ProductOptionId mug = engine.catalog().add(product).orElseThrow().option("red").id();
    return Checkout.by(user).item(mug, 1);
  }

  private static RunningMaintenance relay(OrderingEngine engine, Delivery delivery) {
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(delivery);
    return engine.maintenance().start(MaintenanceTask.EVENTS);
  }

  @Test
  void threadsEndAfterAsyncCallsAndEventDelivery() throws Exception {
    var delivered = new CompletableFuture<Object>();
    try (OrderingEngine engine = engine().build()) {
      relay(engine, Delivery.to(delivered::complete));
      MugShopFixture.assertSold(engine.orders().checkoutAsync(cart(engine)).toCompletableFuture());
      assertThat(delivered).succeedsWithin(MAX_WAIT);
      assertThat(threads()).isNotEmpty();
    }
    assertThreadsEnd();
  }

  @Test
  void threadsEndAfterHandlerClosesEventRelay() throws Exception {
    var relay = new CompletableFuture<RunningMaintenance>();
    var closed = new CompletableFuture<Object>();
    try (OrderingEngine engine = engine().build()) {
      Delivery closing =
          Delivery.to(
              event -> {
                relay.get().close();
                closed.complete(event);
              });
      relay.complete(relay(engine, closing));
      engine.orders().checkout(cart(engine)).orElseThrow();
      assertThat(closed).succeedsWithin(MAX_WAIT);
      // Starting another relay makes the engine discard the closed relay.
      relay(engine, Delivery.to(event -> {}));
    }
    assertThreadsEnd();
  }

  /**
   * The event relay records the interrupted handler's failure. That write must not reopen the
   * closed store.
   */
  @Test
  void threadsEndAfterHandlerIsInterrupted() throws Exception {
    var begun = new CompletableFuture<Object>();
    try (OrderingEngine seller = engine().build()) {
      seller.orders().checkout(cart(seller)).orElseThrow();
    }
    try (OrderingEngine engine = engine().commandTimeout(Duration.ofMillis(100)).build()) {
      relay(
          engine,
          Delivery.to(
              event -> {
                begun.complete(event);
                new CountDownLatch(1).await();
              }));
      assertThat(begun).succeedsWithin(MAX_WAIT);
    }
    assertThreadsEnd();
  }

  /** The engine polls a locked row until the row is free, and must stop polling on close. */
  @Test
  void threadsEndOnCloseEvenIfRowIsStillLocked() throws Exception {
    try (Connection other = pool.getDataSource().getConnection();
        Statement lock = other.createStatement()) {
      Checkout cart;
      try (OrderingEngine seller = engine().build()) {
        cart = cart(seller);
      }
      other.setAutoCommit(false);
      lock.execute("UPDATE ordering_product_details SET stock = stock + 1");
      try (OrderingEngine engine = engine().commandTimeout(Duration.ofSeconds(1)).build()) {
        assertThat(engine.orders().checkoutAsync(cart).toCompletableFuture()).failsWithin(MAX_WAIT);
      }
      assertThreadsEnd();
    }
  }

  @Test
  void threadsEndOnCloseEvenIfConnectionReserveIsWaitingForPool() throws Exception {
    try (Connection first = pool.getConnection();
        Connection second = pool.getConnection()) {
      JdbiStore store = JdbiStore.of(pool).build();
      Waits.await("a renewal waits")
          .until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() > 0);
      store.close();
      assertThat(pool.getHikariPoolMXBean().getThreadsAwaitingConnection()).isZero();
      assertThat(List.of(first.isValid(1), second.isValid(1))).containsOnly(true);
    }
    assertThreadsEnd();
  }

  /** A suspended HikariCP pool releases its waiting threads only when it resumes. */
  @Test
  void threadsEndAfterSuspendedPoolResumes() throws Exception {
    try (JdbiStore store = JdbiStore.of(pool).build()) {
      assertThat(store.reserveIds(1)).isPositive();
      pool.getHikariPoolMXBean().suspendPool();
      Waits.await("the reserve is empty")
          .until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
    }
    pool.getHikariPoolMXBean().resumePool();
    assertThreadsEnd();
  }

  @Test
  void threadsEndIfOnlyThePoolIsClosed() throws Exception {
    try (JdbiStore store = JdbiStore.of(pool).build()) {
      assertThat(store.reserveIds(1)).isPositive();
      pool.close();
      assertThreadsEnd();
    }
  }
}
