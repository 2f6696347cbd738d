package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.fixture.ConflictRecordingStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MultiOptionShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests application tables with foreign keys to the engine's tables. The application and the engine
 * compete for the engine's rows, and neither may fail. The application locks rows in the same order
 * as the engine: options by ascending id, then orders.
 *
 * <p>Databases differ in what a foreign key check locks. On PostgreSQL and H2, an open transaction
 * that has put an option into a cart does not delay checkouts of that option. On MariaDB, the
 * transaction holds a shared lock on the option's row until it ends, and checkouts wait for that
 * lock.
 *
 * <p>Takes several seconds per database, because hundreds of transactions from each side must
 * overlap.
 */
@Tag("everything")
class ApplicationForeignKeysTest {
  private static final int CALLERS = 16;
  private static final int APPLICATION_THREADS = 4;
  private static final int MIN_TRANSACTIONS = 400;
  private static final int MAX_TRANSACTIONS = 20_000;
  private static final long STOCK = 1_000_000;
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);
  private static final String INSERT_CART =
      "INSERT INTO ${prefix}cart (id, user_ref, product_detail_id, quantity) VALUES (?, ?, ?, ?)";

  private static void createTables(MultiOptionShopFixture shop) throws SQLException {
    try (Connection connection = shop.pool.getConnection()) {
      shop.execute(
          connection,
          "CREATE TABLE ${prefix}cart (id BIGINT PRIMARY KEY, user_ref BIGINT NOT NULL,"
              + " product_detail_id BIGINT NOT NULL, quantity BIGINT NOT NULL,"
              + " FOREIGN KEY (product_detail_id) REFERENCES ${prefix}product_details (id))");
      shop.execute(
          connection,
          "CREATE TABLE ${prefix}parcel (id BIGINT PRIMARY KEY, order_id BIGINT NOT NULL,"
              + " user_id BIGINT NOT NULL,"
              + " FOREIGN KEY (order_id) REFERENCES ${prefix}order (id),"
              + " FOREIGN KEY (user_id) REFERENCES ${prefix}user (id))");
    }
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void applicationAndEngineCanWriteConcurrently(DatabaseKind database) throws SQLException {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(database, STOCK)) {
      createTables(shop);
      var race = new Race(shop);
      long begin = System.nanoTime();
      race.run();
      System.out.printf(
          "%s: %d application transactions and %d checkouts in %.1f s%n",
          database,
          race.applicationCommits.get(),
          race.checkouts.get(),
          (System.nanoTime() - begin) / 1e9);
      race.assertHolds();
    }
  }

  /**
   * Runs the application and the engine concurrently, until both have completed enough transactions
   * or one has failed.
   */
  private static final class Race {
    final AtomicInteger applicationCommits = new AtomicInteger();
    final AtomicInteger checkouts = new AtomicInteger();
    private final AtomicBoolean failed = new AtomicBoolean();
    private final Queue<Order> orders = new ConcurrentLinkedQueue<>();
    private final Queue<Long> carts = new ConcurrentLinkedQueue<>();
    private final AtomicInteger parcels = new AtomicInteger();
    private final MultiOptionShopFixture shop;
    private final ConflictRecordingStore store;

    Race(MultiOptionShopFixture shop) {
      this.shop = shop;
      store = new ConflictRecordingStore(shop.store());
    }

    void run() {
      try (OrderingEngine engine =
          OrderingEngine.builder().manualMaintenance().store(store).build()) {
        ConcurrentCallers.run(
            CALLERS + APPLICATION_THREADS,
            i -> {
              try {
                return i < CALLERS ? sell(engine, new Random(i)) : new ApplicationThread(i).run();
              } catch (SQLException | RuntimeException e) {
                failed.set(true);
                throw new AssertionError("failed", e);
              }
            });
      }
    }

    private boolean shouldContinue(int done) {
      return !failed.get()
          && done < MAX_TRANSACTIONS
          && (applicationCommits.get() < MIN_TRANSACTIONS || checkouts.get() < MIN_TRANSACTIONS);
    }

    private int sell(OrderingEngine engine, Random random) {
      int done = 0;
      for (; shouldContinue(done); done++) {
        Order order = engine.orders().checkout(shop.cart(random)).orElseThrow();
        orders.add(order);
        if (done % 3 == 0) {
          engine.orders().cancel(order.id()).orElseThrow();
        }
        checkouts.incrementAndGet();
      }
      return done;
    }

    /** An application thread that changes only its own carts. */
    private final class ApplicationThread {
      private final Random random;
      private final List<Long> ownCarts = new ArrayList<>();
      private long nextId;

      ApplicationThread(int number) {
        random = new Random(number);
        nextId = 1_000_000L * number;
      }

      int run() throws SQLException {
        int done = 0;
        try (Connection connection = shop.pool.getConnection()) {
          connection.setAutoCommit(false);
          for (; shouldContinue(done); done++) {
            transaction(connection);
            connection.commit();
            applicationCommits.incrementAndGet();
          }
        }
        carts.addAll(ownCarts);
        return done;
      }

      private void transaction(Connection connection) throws SQLException {
        if (ownCarts.isEmpty()) {
          fill(connection);
          return;
        }
        long cart = ownCarts.get(random.nextInt(ownCarts.size()));
        switch (random.nextInt(5)) {
          case 0 -> {
            shop.execute(connection, "DELETE FROM ${prefix}cart WHERE id = ?", cart);
            ownCarts.remove(cart);
          }
          case 1 ->
              shop.execute(
                  connection,
                  "UPDATE ${prefix}cart SET quantity = quantity + 1 WHERE id = ?",
                  cart);
          case 2 -> exchange(connection, cart);
          case 3 -> {
            fill(connection);
            send(connection);
          }
          default -> fill(connection);
        }
      }

      /** Puts a random subset of the options into carts, in ascending order of id. */
      private void fill(Connection connection) throws SQLException {
        long user = shop.users.get(0).value();
        for (ProductOptionId sku : shop.skus) {
          if (random.nextBoolean()) {
            shop.execute(connection, INSERT_CART, ++nextId, user, sku.value(), 1);
            ownCarts.add(nextId);
          }
        }
      }

      private void exchange(Connection connection, long cart) throws SQLException {
        assertThat(
                shop.numbers(
                    connection, "SELECT id FROM ${prefix}cart WHERE id = ? FOR UPDATE", cart))
            .containsExactly(cart);
        shop.execute(
            connection,
            "UPDATE ${prefix}cart SET product_detail_id = ? WHERE id = ?",
            shop.skus.get(random.nextInt(MultiOptionShopFixture.SKUS)).value(),
            cart);
      }

      private void send(Connection connection) throws SQLException {
        Order order = orders.poll();
        if (order != null) {
          shop.execute(
              connection,
              "INSERT INTO ${prefix}parcel (id, order_id, user_id) VALUES (?, ?, ?)",
              ++nextId,
              order.id().value(),
              order.userId().value());
          parcels.incrementAndGet();
        }
      }
    }

    void assertHolds() throws SQLException {
      assertThat(applicationCommits.get())
          .as("application transactions")
          .isGreaterThanOrEqualTo(MIN_TRANSACTIONS);
      assertThat(checkouts.get()).as("checkouts").isGreaterThanOrEqualTo(MIN_TRANSACTIONS);
      assertThat(store.conflicts()).as("conflicts in the engine").isEmpty();
      try (Connection connection = shop.pool.getConnection()) {
        assertThat(
                shop.numbers(
                    connection,
                    "SELECT c.id FROM ${prefix}cart AS c JOIN ${prefix}product_details AS d"
                        + " ON d.id = c.product_detail_id"))
            .as("carts whose option is there")
            .containsExactlyInAnyOrderElementsOf(carts);
        assertThat(
                shop.numbers(
                    connection,
                    "SELECT p.id FROM ${prefix}parcel AS p JOIN ${prefix}order AS o"
                        + " ON o.id = p.order_id JOIN ${prefix}user AS u ON u.id = p.user_id"))
            .as("parcels whose order and user are there")
            .hasSize(parcels.get())
            .isNotEmpty();
      }
      try (OrderingStore verificationStore = shop.store()) {
        List<OrderRow> kept =
            verificationStore.queries().chunk(Table.ORDERS, 0, CALLERS * MAX_TRANSACTIONS);
        assertThat(kept).as("orders").hasSize(checkouts.get());
        StoreInvariants.assertHolds(verificationStore);
      }
    }
  }

  /**
   * Work that runs after the application has put the option into a cart, while that transaction is
   * still open.
   */
  @FunctionalInterface
  private interface WhileOpen {
    void run(MultiOptionShopFixture shop, OrderingEngine engine, ProductOptionId sku)
        throws SQLException;
  }

  private static void whileACartIsOpen(MultiOptionShopFixture opened, WhileOpen work)
      throws SQLException {
    try (MultiOptionShopFixture shop = opened;
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(shop.store())
                .commandTimeout(COMMAND_TIMEOUT)
                .build();
        Connection application = shop.pool.getConnection()) {
      createTables(shop);
      ProductOptionId sku = shop.skus.get(0);
      application.setAutoCommit(false);
      shop.execute(application, INSERT_CART, 1L, shop.users.get(0).value(), sku.value(), 1);
      work.run(shop, engine, sku);
      application.commit();
      assertThat(engine.orders().checkout(Checkout.by(shop.users.get(0)).item(sku, 1)))
          .matches(
              outcome -> outcome.isAccepted(), "is accepted when the application has committed");
    }
  }

  private static void assertSells(
      MultiOptionShopFixture shop, OrderingEngine engine, ProductOptionId sku) {
    assertThat(engine.orders().checkout(Checkout.by(shop.users.get(1)).item(sku, 1)))
        .matches(outcome -> outcome.isAccepted(), "is accepted while the transaction is open");
  }

  @Test
  void checkoutIsNotBlockedByUncommittedReferenceOnH2() throws SQLException {
    whileACartIsOpen(
        new MultiOptionShopFixture(DatabaseKind.H2, STOCK),
        ApplicationForeignKeysTest::assertSells);
  }

  @Test
  void checkoutIsNotBlockedByUncommittedReferenceOnPostgreSql() throws SQLException {
    whileACartIsOpen(
        new MultiOptionShopFixture(DatabaseKind.POSTGRESQL, STOCK),
        ApplicationForeignKeysTest::assertSells);
  }

  @Test
  void selectForUpdateIsBlockedByUncommittedReferenceOnPostgreSql() throws SQLException {
    whileACartIsOpen(
        new MultiOptionShopFixture(DatabaseKind.POSTGRESQL, STOCK),
        (shop, engine, sku) -> {
          lockOnPostgreSql(shop, sku, "FOR NO KEY UPDATE");
          assertThatThrownBy(() -> lockOnPostgreSql(shop, sku, "FOR UPDATE"))
              .isInstanceOfSatisfying(
                  SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55P03"));
        });
  }

  private static void lockOnPostgreSql(
      MultiOptionShopFixture shop, ProductOptionId sku, String lock) throws SQLException {
    try (Connection other = shop.pool.getConnection()) {
      other.setAutoCommit(false);
      shop.execute(other, "SET LOCAL lock_timeout = " + SHORT_TIMEOUT.toMillis());
      assertThat(
              shop.numbers(
                  other,
                  "SELECT id FROM ${prefix}product_details WHERE id = ? " + lock,
                  sku.value()))
          .containsExactly(sku.value());
      other.rollback();
    }
  }

  @Test
  void checkoutIsBlockedByUncommittedReferenceOnMariaDb() throws SQLException {
    whileACartIsOpen(
        new MultiOptionShopFixture(DatabaseKind.MARIADB, STOCK),
        (shop, engine, sku) ->
            assertThatThrownBy(
                    () -> engine.orders().checkout(Checkout.by(shop.users.get(1)).item(sku, 1)))
                .isInstanceOf(StoreTimeoutException.class));
  }
}
