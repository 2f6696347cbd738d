package io.orderingengine.soak;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A simulated customer who sends each request twice at once. Each request runs in a transaction of
 * the application and is never retried, so a deadlock fails the visit. Not thread-safe.
 */
final class DoubleClickingCustomer {
  private static final ThreadLocal<@Nullable Connection> CURRENT = new ThreadLocal<>();

  /** The transactions that the engine's store must join. */
  static final HostConnection TRANSACTIONS = HostConnection.tracking(CURRENT::get);

  private final OrderingEngine engine;
  private final DataSource pool;
  private final Executor secondClicks;
  private final Random random;
  private final UserId id;
  private final Checkout cart;
  private int requests;

  DoubleClickingCustomer(
      OrderingEngine engine,
      DataSource pool,
      Executor secondClicks,
      ProductOptionId option,
      long seed) {
    this.engine = engine;
    this.pool = pool;
    this.secondClicks = secondClicks;
    random = new Random(seed);
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(Long.MAX_VALUE / 1_000_000));
    id = engine.users().register(rich).orElseThrow().id();
    cart = Checkout.by(id).item(option, 1).metadata("address", "1 Main Street");
  }

  /** Orders the cart in one of three ways. */
  void visit() {
    String key = id + "-" + requests++;
    switch (random.nextInt(3)) {
      case 0 -> twice(() -> engine.orders().checkout(cart, key).orElseThrow().id());
      case 1 -> pay(twice(() -> engine.orders().place(cart, key).orElseThrow().id()));
      default -> pay(twice(() -> placeAndChangeUser(key)));
    }
  }

  private void pay(OrderId order) {
    twice(() -> engine.orders().pay(order, "pay-" + order).orElseThrow().id());
  }

  private OrderId placeAndChangeUser(String key) {
    OrderId order = engine.orders().place(cart, key).orElseThrow().id();
    engine.users().change(id, "Ada " + key, "ada@example.org").orElseThrow();
    return order;
  }

  private OrderId twice(Supplier<OrderId> request) {
    var second = CompletableFuture.supplyAsync(() -> inTransaction(pool, request), secondClicks);
    OrderId first = inTransaction(pool, request);
    if (!first.equals(second.join())) {
      throw new IllegalStateException("a double click placed " + first + " and " + second.join());
    }
    return first;
  }

  /** Uses the database's default isolation level. The pool rolls back after a failure. */
  static <T> T inTransaction(DataSource pool, Supplier<T> request) {
    try (Connection connection = pool.getConnection()) {
      if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      }
      connection.setAutoCommit(false);
      CURRENT.set(connection);
      T result = request.get();
      connection.commit();
      return result;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    } finally {
      CURRENT.remove();
    }
  }
}
