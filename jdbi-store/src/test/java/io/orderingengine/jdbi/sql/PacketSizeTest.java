package io.orderingengine.jdbi.sql;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.jdbi.DatabaseException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests large commits against {@code max_allowed_packet} on MariaDB and MySQL. Creating the orders
 * takes several seconds, so the tests lower the packet size to need fewer orders.
 */
@Tag("everything")
@Isolated("it changes a setting of the server")
class PacketSizeTest {
  private static final int PACKET = 256 * 1024;
  private static final int SMALL_PACKET = 64 * 1024;
  private static final int ORDERS = 400;
  private static final int LINES = 20;

  /** Sets {@code max_allowed_packet} for new connections, and returns the previous value. */
  private static long setPacket(DataSource database, long bytes) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        var found = statement.executeQuery("SELECT @@GLOBAL.max_allowed_packet")) {
      found.next();
      long before = found.getLong(1);
      statement.execute("SET GLOBAL max_allowed_packet = " + bytes);
      return before;
    }
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void expiringManyLargeOrdersDoesNotExceedPacketSize(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    long before = setPacket(database, PACKET);
    var clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
    try (HikariDataSource pool = TestDatabase.pool(database);
        OrderingStore store = JdbiStore.of(pool).build();
        OrderingEngine engine =
            OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build()) {
      UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
      for (int i = 0; i < ORDERS; i++) {
        NewProduct product = NewProduct.of("Acme", "Mug " + i);
        for (int line = 0; line < LINES; line++) {
          product = product.option("colour " + line, Money.of(1), 1);
        }
        Checkout cart = Checkout.by(ada);
        for (ProductOption option : engine.catalog().add(product).orElseThrow().options()) {
          cart = cart.item(option.id(), 1);
        }
        engine.orders().place(cart).orElseThrow();
      }
      clock.advance(Duration.ofHours(1));
      assertThat(
              List.of(TestMaintenance.expireOrders(engine), TestMaintenance.expireOrders(engine)))
          .containsExactly(ORDERS, 0);
      StoreInvariants.assertHolds(store);
    } finally {
      setPacket(database, before);
    }
  }

  private static Checkout withMetadata(MugShopFixture shop, int keys) {
    Checkout cart = Checkout.by(shop.user).item(shop.mug, 1);
    for (int i = 0; i < keys; i++) {
      cart = cart.metadata("k" + i, "😀".repeat(500));
    }
    return cart;
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void oversizedGroupIsSplitAndOversizedCommandFailsAlone(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    long before = setPacket(database, SMALL_PACKET);
    try (HikariDataSource pool = TestDatabase.pool(database);
        var shop = new MugShopFixture(JdbiStore.of(pool).build(), Duration.ofSeconds(10))) {
      List<CompletableFuture<Outcome<Order>>> outcomes = new ArrayList<>();
      for (int i = 0; i <= 40; i++) {
        Checkout cart = withMetadata(shop, i == 20 ? Checkout.MAX_METADATA_KEYS : i % 2 * 4);
        outcomes.add(shop.engine.orders().checkoutAsync(cart).toCompletableFuture());
      }

      assertThatThrownBy(outcomes.remove(20)::join)
          .cause()
          .isInstanceOf(DatabaseException.class)
          .hasMessageContaining("max_allowed_packet");
      outcomes.forEach(MugShopFixture::assertSold);
      shop.assertSold(shop.store, 40);
    } finally {
      setPacket(database, before);
    }
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void oversizedCommandLeavesTheApplicationsTransactionUsable(DatabaseKind kind)
      throws SQLException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    long before = setPacket(database, SMALL_PACKET);
    try (HikariDataSource pool = TestDatabase.pool(database);
        var shop =
            new MugShopFixture(
                JdbiStore.of(pool)
                    .joining(tracking(() -> TransactionFramework.currentSpringConnection(pool)))
                    .build())) {
      Checkout oversized = withMetadata(shop, Checkout.MAX_METADATA_KEYS);
      new TransactionTemplate(new DataSourceTransactionManager(pool))
          .executeWithoutResult(
              status -> {
                shop.buy().orElseThrow();
                assertThatThrownBy(() -> shop.engine.orders().checkout(oversized).orElseThrow())
                    .isInstanceOf(DatabaseException.class)
                    .hasMessageContaining("max_allowed_packet");
                shop.buy().orElseThrow();
              });
      shop.assertSold(shop.store, 2);
    } finally {
      setPacket(database, before);
    }
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void oversizedBatchShrinksAndOversizedItemIsRejected(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    long before = setPacket(database, SMALL_PACKET);
    List<Outcome<Product>> outcomes = new ArrayList<>();
    try (HikariDataSource pool = TestDatabase.pool(database);
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(JdbiStore.of(pool).build())
                .build()) {
      engine.inBulk(
          IntStream.range(0, 300).boxed().toList(),
          (bulk, i) -> bulk.addProduct(withOptions(i == 150 ? 100 : 1), "product-" + i),
          (i, outcome) -> outcomes.add(outcome));
    } finally {
      setPacket(database, before);
    }

    assertThat(outcomes.remove(150).rejection().orElseThrow().message())
        .contains("max_allowed_packet");
    assertThat(outcomes).hasSize(299).allMatch(Outcome::isAccepted);
  }

  private static NewProduct withOptions(int count) {
    NewProduct product = NewProduct.of("Acme", "Mug");
    for (int i = 0; i < count; i++) {
      product = product.option(i + "😀".repeat(100), Money.of(1), 1);
    }
    return product;
  }
}
