package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/**
 * Makes Galera abort the engine's commits, and counts the responses that the driver cannot parse.
 * Two nodes sell to one customer, and a trigger prolongs each commit while it holds the balance's
 * lock. If the server reruns an aborted commit, its response can lack the column definitions.
 */
final class AbortedCommitCheck {
  private static final int DEADLOCK = 1213;
  private static final int MAX_ORDERS_PER_ABORT = 20;
  private static final String CREATE_TRIGGER =
      """
      CREATE OR REPLACE TRIGGER slow_commit AFTER UPDATE ON ordering_balance FOR EACH ROW BEGIN
        DECLARE deadline DATETIME(6) DEFAULT SYSDATE(6) + INTERVAL RAND() * 20000 MICROSECOND;
        WHILE SYSDATE(6) < deadline DO SET deadline = deadline; END WHILE;
      END""";

  private final AtomicInteger aborted = new AtomicInteger();
  private final AtomicInteger unreadable = new AtomicInteger();
  private final SoakFixture shop;
  private final int aborts;

  private AbortedCommitCheck(SoakFixture shop, int aborts) {
    this.shop = shop;
    this.aborts = aborts;
  }

  static SoakResult run(ScriptedDatabaseServer server, int aborts) throws SQLException {
    try (HikariDataSource first = SoakFixture.pool(server.url());
        HikariDataSource second = SoakFixture.pool(server.urls().get(1));
        Connection connection = first.getConnection();
        Statement statement = connection.createStatement()) {
      var check = new AbortedCommitCheck(SoakFixture.open(first), aborts);
      statement.execute(CREATE_TRIGGER);
      try {
        var other = CompletableFuture.runAsync(() -> check.sell(second, "second-"));
        check.sell(first, "first-");
        other.join();
      } finally {
        statement.execute("DROP TRIGGER slow_commit");
      }
      return check.result(first);
    }
  }

  private void sell(DataSource pool, String keyPrefix) {
    Checkout cart = Checkout.by(shop.customer()).item(shop.mug(), 1);
    var store = JdbiStore.of(counting(DataSource.class, pool)).sameForAllThreads(true).build();
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      for (int i = 0; aborted.get() < aborts && i < aborts * MAX_ORDERS_PER_ABORT; i++) {
        String key = keyPrefix + i;
        Order order =
            WorkerProcess.retryOnStoreFailure(
                () -> engine.orders().checkout(cart, key).orElseThrow());
        shop.acknowledge(key, order.id().value());
      }
    }
  }

  private SoakResult result(DataSource pool) {
    SoakResult orders = shop.compare(JdbiStore.of(pool).build());
    return new SoakResult(
        orders.passed() && aborted.get() >= aborts && unreadable.get() == 0,
        "%,d commits aborted, %d responses unreadable: %s"
            .formatted(aborted.get(), unreadable.get(), orders.summary()));
  }

  /** Wraps a JDBC object, and the connections and statements that it returns, to count failures. */
  private <T> T counting(Class<T> type, Object target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          try {
            Object result = method.invoke(target, arguments);
            Class<?> returned = method.getReturnType();
            boolean sendsSql = returned == Connection.class || returned == Statement.class;
            return sendsSql ? counting(returned, result) : result;
          } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException) {
              unreadable.incrementAndGet();
            } else if (e.getCause() instanceof SQLException sql && sql.getErrorCode() == DEADLOCK) {
              aborted.incrementAndGet();
            }
            throw e.getCause();
          }
        };
    return type.cast(
        Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
  }
}
