package io.orderingengine.jdbi.faults;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;

/**
 * A shop on {@link FaultySockets} that compares every answer with plain SQL on healthy connections.
 * Most calls have no idempotency key, so a repeated commit would show. Not thread-safe.
 */
final class VerifiedShop implements AutoCloseable {
  private static final long PRICE = 100_000;
  private static final long STOCK = 1_000_000;
  private static final boolean AUTO_COMMIT =
      Boolean.parseBoolean(System.getProperty("faults.auto-commit", "true"));

  /** The engine calls under test. */
  enum Call {
    /** A checkout without funds. It is decided on cached rows, so its commit must fail. */
    REJECTED_CHECKOUT,
    CHECKOUT,
    KEYED_CHECKOUT,
    REFUND,
    QUERY
  }

  final FaultySockets sockets = new FaultySockets();
  private final TestDatabase database;
  private final HikariDataSource pool;
  private final Queue<Connection> physicalConnections = new ConcurrentLinkedQueue<>();

  @SuppressWarnings("ThreadLocalUsage") // the value belongs to one shop
  private final ThreadLocal<Connection> transaction = new ThreadLocal<>();

  private final OrderingEngine engine;
  private final UserId rich;
  private final UserId poor;
  private final ProductOptionId mug;
  private final OrderId refundable;
  private long orders = 1;
  private long refunds;
  private long keys;

  /**
   * Opens the shop.
   *
   * @param poolSize 1 to make all calls share one connection, or 2 to add the connection reserve
   */
  VerifiedShop(DatabaseKind kind, int poolSize, Duration answerTimeout) {
    this(kind, kind.url(), poolSize, answerTimeout);
  }

  VerifiedShop(DatabaseKind kind, String url, int poolSize, Duration answerTimeout) {
    database = kind.take();
    var config = new HikariConfig();
    DataSource faulty = sockets.dataSource(url);
    config.setDataSource(
        kind != DatabaseKind.MYSQL_PLAIN_URL
            ? faulty
            : JdbcProxy.of(
                DataSource.class,
                faulty,
                (method, proceed) -> {
                  Object result = proceed.call();
                  if (result instanceof Connection opened) {
                    physicalConnections.add(opened);
                  }
                  return result;
                }));
    config.setMaximumPoolSize(poolSize);
    config.setAutoCommit(AUTO_COMMIT);
    pool = new HikariDataSource(config);
    JdbiStore store =
        JdbiStore.of(sockets.resending(pool))
            .sameForAllThreads(true)
            .tablePrefix(database.prefix())
            .answerTimeout(answerTimeout)
            .joining(tracking(transaction::get))
            .build();
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(store)
            .commandTimeout(Duration.ofSeconds(30))
            .build();
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(PRICE * STOCK));
    rich = engine.users().register(ada).orElseThrow().id();
    poor = engine.users().register(NewUser.named("Ben")).orElseThrow().id();
    NewProduct product = NewProduct.named("Mug", Money.of(PRICE), STOCK);
    mug = engine.catalog().add(product).orElseThrow().options().get(0).id();
    refundable = engine.orders().checkout(Checkout.by(rich).item(mug, 1)).orElseThrow().id();
  }

  /** Makes a call, checks its answer, and records what the answer promises. */
  void call(Call call) {
    switch (call) {
      case REJECTED_CHECKOUT ->
          assertThat(engine.orders().checkout(Checkout.by(poor).item(mug, 1)).toString())
              .contains("InsufficientBalance");
      case CHECKOUT -> {
        engine.orders().checkout(Checkout.by(rich).item(mug, 1)).orElseThrow();
        orders++;
      }
      case KEYED_CHECKOUT -> {
        engine.orders().checkout(Checkout.by(rich).item(mug, 1), "key " + ++keys).orElseThrow();
        orders++;
      }
      case REFUND -> {
        engine.orders().refundGoodwill(refundable, Money.of(1)).orElseThrow();
        refunds++;
      }
      case QUERY ->
          assertThat(engine.balances().find(rich).orElseThrow().amount())
              .isEqualTo(Money.of(balance()));
    }
  }

  /**
   * Makes a call in the engine's own transaction. The engine must recover by itself, except that a
   * query gives up if a network timeout has used up its short deadline.
   */
  void callAlone(Call call) {
    long begin = System.nanoTime();
    try {
      call(call);
    } catch (StoreException failure) {
      if (call != Call.QUERY || Duration.ofNanos(System.nanoTime() - begin).toSeconds() < 2) {
        throw failure;
      }
    }
  }

  /**
   * Runs {@code calls} in a transaction of the application, after a write of its own. The
   * application is careless: it tries to commit even a lost transaction, which must store nothing.
   */
  void inTransaction(Runnable calls) throws SQLException {
    String name = "Ben " + System.nanoTime();
    boolean isLost = false;
    try (Connection connection = sockets.resending(pool).getConnection()) {
      connection.setAutoCommit(false);
      execute(connection, "UPDATE %suser SET name = '" + name + "' WHERE id = " + poor.value());
      transaction.set(connection);
      try {
        calls.run();
      } catch (HostTransactionLostException lost) {
        isLost = true;
      } finally {
        transaction.remove();
      }
      connection.commit();
    } catch (SQLException refused) {
      if (!isLost) {
        throw refused;
      }
    }
    assertThat(number("SELECT COUNT(*) FROM %suser WHERE name = '" + name + "'"))
        .as("the application's stored writes")
        .isEqualTo(isLost ? 0 : 1);
  }

  /** Runs a statement of the application, which ignores any failure and keeps the connection. */
  void runApplicationStatement(String sql, Runnable before) {
    try (Connection borrowed = transaction.get() == null ? pool.getConnection() : null) {
      before.run();
      execute(borrowed == null ? transaction.get() : borrowed, sql);
    } catch (SQLException | RuntimeException | OutOfMemoryError ignored) {
      // A web framework would log the failure, and serve the next request.
    }
  }

  private void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql.formatted(database.prefix()));
    }
  }

  /**
   * Asserts that no pooled MySQL connection with a plain URL accepts two statements in one text.
   */
  void assertMultiQueriesAreOff() throws Exception {
    physicalConnections.removeIf(VerifiedShop::isClosed);
    for (Connection connection : physicalConnections) {
      if (!refusesTwoStatements(connection)) {
        // The pool closes an evicted connection on another thread.
        Waits.await("a connection that accepts two statements is closed")
            .until(() -> isClosed(connection));
      }
    }
  }

  private boolean refusesTwoStatements(Connection connection) {
    try {
      execute(connection, "SELECT 1; SELECT 2");
      return false;
    } catch (SQLException | RuntimeException e) {
      return e instanceof SQLSyntaxErrorException;
    }
  }

  private static boolean isClosed(Connection connection) {
    try {
      return connection.isClosed();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  void assertRowsMatchAnswers() {
    assertThat(number("SELECT COUNT(*) FROM %sorder")).as("orders").isEqualTo(orders);
    assertThat(number("SELECT stock FROM %sproduct_details")).as("stock").isEqualTo(STOCK - orders);
    assertThat(number("SELECT SUM(balance) FROM %sbalance")).as("balance").isEqualTo(balance());
  }

  private long balance() {
    return PRICE * (STOCK - orders) + refunds;
  }

  private long number(String sql) {
    return Long.parseLong(
        TestSql.query(database.dataSource(), sql.formatted(database.prefix())).get(0));
  }

  @Override
  public void close() {
    engine.close();
    pool.close();
    database.close();
  }
}
