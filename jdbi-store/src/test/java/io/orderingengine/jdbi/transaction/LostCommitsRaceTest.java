package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy.Action;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy.Message;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import java.sql.Connection;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests concurrent checkouts of one option over connections that randomly lose a commit or its
 * response.
 */
@Tag("everything")
class LostCommitsRaceTest {
  private static final int CALLERS = 16;
  private static final int ORDERS = 12;
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
  private static final double CUT_PROBABILITY = 0.1;

  private final Random random = new Random(20_260_301);
  private final AtomicInteger lostCommits = new AtomicInteger();
  private final AtomicInteger lostResponses = new AtomicInteger();
  private final AtomicBoolean cutting = new AtomicBoolean();

  private Action actionFor(Message message) {
    if (PostgreSqlFaultProxy.COMMIT.test(message)) {
      return maybeCut(lostCommits);
    }
    return PostgreSqlFaultProxy.COMMITTED.test(message) ? maybeCut(lostResponses) : Action.PASS;
  }

  /** Always cuts the first message of a kind, because large groups need only a few commits. */
  private synchronized Action maybeCut(AtomicInteger cuts) {
    if (cuts.get() == 0 || random.nextDouble() < CUT_PROBABILITY) {
      cuts.incrementAndGet();
      return Action.CUT;
    }
    return Action.PASS;
  }

  @Test
  void eachCheckoutIsCommittedOnceOnPostgreSql() throws Exception {
    try (var proxied =
        new ProxiedShopFixture(PostgreSqlServer.NEWEST, COMMAND_TIMEOUT, settings -> settings)) {
      proxied.proxy.setRule(this::actionFor);
      List<Order> returned = race(proxied.shop);
      proxied.proxy.setRule(message -> Action.PASS);
      assertStoredOrdersMatch(returned, proxied.shop, proxied.verificationStore);
    }
  }

  @OnEachDatabase(
      value = {DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MARIADB)
  void eachCheckoutIsCommittedOnceOnInnoDb(DatabaseKind kind) throws Exception {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    DataSource flaky =
        JdbcProxy.of(
            DataSource.class,
            database,
            (method, proceed) ->
                method.equals("getConnection")
                    ? cutting((Connection) proceed.call())
                    : proceed.call());
    try (HikariDataSource pool = TestDatabase.pool(flaky);
        MugShopFixture shop = new MugShopFixture(JdbiStore.of(pool).build(), COMMAND_TIMEOUT);
        OrderingStore verificationStore = JdbiStore.of(database).build()) {
      cutting.set(true);
      List<Order> returned = race(shop);
      cutting.set(false);
      assertStoredOrdersMatch(returned, shop, verificationStore);
    }
  }

  /** Wraps a connection so that it is aborted before or after some of its commits. */
  private Connection cutting(Connection connection) {
    return JdbcProxy.executing(
        connection,
        (sql, proceed) -> {
          boolean atRisk = sql.contains("COMMIT") && cutting.get();
          if (atRisk && maybeCut(lostCommits) == Action.CUT) {
            connection.abort(Runnable::run);
          }
          Object result = proceed.call();
          if (atRisk && maybeCut(lostResponses) == Action.CUT) {
            connection.abort(Runnable::run);
            throw new SQLNonTransientConnectionException("the answer is lost", "08000");
          }
          return result;
        });
  }

  private void assertStoredOrdersMatch(
      List<Order> returned, MugShopFixture shop, OrderingStore verificationStore) {
    assertThat(lostCommits).as("commits that were lost").hasPositiveValue();
    assertThat(lostResponses).as("responses that were lost").hasPositiveValue();
    assertThat(returned).as("returned orders").doesNotHaveDuplicates().hasSize(CALLERS * ORDERS);
    assertThat(MugShopFixture.orders(verificationStore))
        .extracting(OrderRow::id)
        .as("stored orders")
        .containsAll(returned.stream().map(order -> order.id().value()).toList());
    shop.assertSold(verificationStore, CALLERS * ORDERS);
  }

  private static List<Order> race(MugShopFixture shop) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
    try {
      var start = new CountDownLatch(1);
      List<Future<List<Order>>> calls = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        String key = i % 2 == 0 ? "cart-" + i + "-" : null;
        calls.add(
            threads.submit(
                () -> {
                  start.await();
                  return buy(shop, key);
                }));
      }
      start.countDown();
      List<Order> returned = new ArrayList<>();
      for (Future<List<Order>> call : calls) {
        returned.addAll(call.get(60, TimeUnit.SECONDS));
      }
      return returned;
    } finally {
      threads.shutdownNow();
    }
  }

  /** Runs one caller's checkouts, with idempotency keys unless {@code key} is null. */
  private static List<Order> buy(MugShopFixture shop, @Nullable String key) {
    List<Order> returned = new ArrayList<>();
    for (int i = 0; i < ORDERS; i++) {
      returned.add((key == null ? shop.buy() : shop.buy(key + i)).orElseThrow());
    }
    return returned;
  }
}
