package io.orderingengine.jdbi.pool;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A shop on a small pool, whose reads and transactions are slow during a {@link Flood}. */
final class FloodedShop implements AutoCloseable {
  static final int BUYERS = 32;
  private static final Pattern WRITE_OR_LOCK =
      Pattern.compile("\\b(INSERT|UPDATE|DELETE|SHARE)\\b");

  @SuppressWarnings("ThreadLocalUsage") // each shop has its own pool
  private final ThreadLocal<Connection> transaction = new ThreadLocal<>();

  private final TestDatabase database;
  final HikariDataSource pool = new HikariDataSource();
  final OrderingEngine engine;
  final Product product;
  final AtomicInteger lockWaits = new AtomicInteger();
  private final List<UserId> users;
  private final Duration readTime;
  private volatile Flood flood;

  FloodedShop(DatabaseKind kind, int poolSize, Duration readTime) {
    this.readTime = readTime;
    database = kind.take();
    pool.setMaximumPoolSize(poolSize);
    pool.setDataSource(
        JdbcProxy.statements(
            database.unpooled(),
            (sql, proceed) -> {
              if (Thread.currentThread().getName().equals("ordering-engine-turns")
                  && sql.contains(" FOR ")
                  && !sql.contains("SKIP LOCKED")) {
                lockWaits.incrementAndGet();
              }
              if (transaction.get() == null && isPlainRead(sql)) {
                work(readTime);
              }
              return proceed.call();
            }));
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(database.store(pool).joining(tracking(transaction::get)).build())
            .commandTimeout(Duration.ofSeconds(90))
            .unpaidOrdersExpireAfter(Duration.ofSeconds(1))
            .build();
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(1_000_000));
    users =
        Stream.generate(() -> engine.users().register(rich).orElseThrow().id())
            .limit(BUYERS)
            .toList();
    NewProduct mug = NewProduct.of("Acme", "Mug");
    for (int i = 0; i < BUYERS; i++) {
      mug = mug.option("colour " + i, Money.of(1), 1_000_000);
    }
    product = engine.catalog().add(mug).orElseThrow();
  }

  private boolean isPlainRead(String sql) {
    return sql.contains(database.prefix()) && !WRITE_OR_LOCK.matcher(sql).find();
  }

  /** Starts a flood. {@code calls} supplies the call of each thread, by its index. */
  Flood flood(int threads, IntFunction<Callable<?>> calls) {
    flood = new Flood(readTime);
    flood.start(threads, calls);
    return flood;
  }

  private void work(Duration time) {
    if (flood != null) {
      flood.work(time);
    }
  }

  ProductOptionId option(int index) {
    return product.options().get(index).id();
  }

  Checkout cart(int buyer, int... options) {
    Checkout cart = Checkout.by(users.get(buyer));
    for (int index : options) {
      cart = cart.item(option(index), 1);
    }
    return cart;
  }

  Order buy(int buyer, int... options) {
    return engine.orders().checkout(cart(buyer, options)).orElseThrow();
  }

  /** Runs a call in a transaction. A flood's transaction then stays open for {@code time}. */
  Object inTransaction(Duration time, Callable<?> call) throws Exception {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      transaction.set(connection);
      Object result = call.call();
      work(time);
      connection.commit();
      return result;
    } finally {
      transaction.remove();
    }
  }

  /** Runs a call outside a transaction, as a web request does with Spring's open-in-view. */
  @SuppressWarnings("try") // the connection is only held
  Object holdingAConnection(Callable<?> call) throws Exception {
    try (Connection unused = pool.getConnection()) {
      return call.call();
    }
  }

  /** Locks an option in the open transaction, without changing it. */
  boolean lock(int option) throws SQLException {
    try (Statement statement = transaction.get().createStatement()) {
      return statement.execute(
          "SELECT id FROM %s%s WHERE id = %s FOR UPDATE"
              .formatted(database.prefix(), Table.PRODUCT_OPTIONS.name(), option(option).value()));
    }
  }

  @Override
  public void close() {
    try (database;
        pool;
        engine) {
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }
}
