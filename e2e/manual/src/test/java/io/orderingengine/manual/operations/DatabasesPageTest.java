package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/operations/databases.md and docs/integrations/transactions.md. */
final class DatabasesPageTest {
  private static final ThreadLocal<Connection> CURRENT = new ThreadLocal<>();

  private final HikariDataSource pool = pool();

  private static HikariDataSource pool() {
    var config = new HikariConfig();
    config.setJdbcUrl("jdbc:h2:mem:documents");
    return new HikariDataSource(config);
  }

  @AfterEach
  void close() {
    pool.close();
  }

  @Test
  void engineStoresUsersInMigratedDatabase() {
    // tag::store[]
    Schema.in(pool).migrate();
    OrderingStore store = JdbiStore.of(pool).build();
    OrderingEngine engine = OrderingEngine.builder().store(store).build();
    // end::store[]
    assertThat(ShopFixtures.over(engine).user("Ada", 100).id().value()).isPositive();
    engine.close();
  }

  @Test
  void checkoutJoinsJdbiTransaction() {
    Schema.in(pool).migrate();
    Jdbi jdbi = Jdbi.create(pool);
    jdbi.useHandle(handle -> handle.execute("CREATE TABLE parcel (order_id BIGINT PRIMARY KEY)"));
    // tag::jdbi[]
    OrderingStore store = JdbiStore.of(pool).joining(jdbi).build();
    // end::jdbi[]
    try (OrderingEngine engine = OrderingEngine.builder().store(store).build()) {
      var shop = ShopFixtures.over(engine);
      UserId ada = shop.user("Ada", 100).id();
      Checkout cart = Checkout.by(ada).item(shop.product("Mug", 40, 5).id(), 1);
      String requestId = "request-1";
      // tag::used[]
      jdbi.useTransaction(
          handle -> {
            Outcome<Order> outcome = engine.orders().place(cart, requestId);
            long id = outcome.orElseThrow().id().value();
            if (!outcome.wasReplayed()) {
              handle.execute("INSERT INTO parcel VALUES (?)", id); // both, or neither
            }
          });
      // end::used[]
      assertThatThrownBy(
              () ->
                  jdbi.useTransaction(
                      handle -> {
                        engine.orders().checkout(cart).orElseThrow();
                        throw new IllegalStateException("the host rolls back");
                      }))
          .isInstanceOf(IllegalStateException.class);
      assertThat(
              engine
                  .orders()
                  .forUser(ada)
                  .page(OrderQuery.all(), PageRequest.newestFirst(5))
                  .items())
          .hasSize(1);
    }
  }

  /** Simulates an application that keeps its current connection in a thread-local variable. */
  @Test
  void checkoutJoinsPlainJdbcTransaction() throws SQLException {
    Schema.in(pool).migrate();
    // tag::joining[]
    OrderingStore store = JdbiStore.of(pool).joining(HostConnection.tracking(CURRENT::get)).build();
    // end::joining[]
    try (OrderingEngine engine = OrderingEngine.builder().store(store).build();
        Connection connection = pool.getConnection()) {
      connection.createStatement().execute("CREATE TABLE parcel (order_id BIGINT PRIMARY KEY)");
      var shop = ShopFixtures.over(engine);
      Checkout cart =
          Checkout.by(shop.user("Ada", 100).id()).item(shop.product("Mug", 40, 5).id(), 1);
      connection.setAutoCommit(false);
      CURRENT.set(connection);
      // tag::joined[]
      Order order = engine.orders().place(cart).orElseThrow();
      try (PreparedStatement row = connection.prepareStatement("INSERT INTO parcel VALUES (?)")) {
        row.setLong(1, order.id().value());
        row.executeUpdate();
      }
      connection.commit(); // both, or neither
      // end::joined[]
      assertThatThrownBy(() -> engine.orders().checkoutAsync(cart))
          .isInstanceOf(UnsupportedOperationException.class);
      engine.orders().cancel(order.id()).orElseThrow();
      connection.rollback();
      CURRENT.remove();
      assertThat(engine.orders().find(order.id())).contains(order);
    }
  }
}
