package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.wall.WallConfig;
import com.alibaba.druid.wall.WallFilter;
import com.alibaba.druid.wall.spi.PGWallProvider;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Tests the PostgreSQL advisory lock that queues checkouts of the same product option when they run
 * in application transactions. Each test locks the option's row while three buyers wait for it. A
 * long {@code deadlock_timeout} keeps each buyer in its first lock wait.
 */
@Tag("everything")
class AdvisoryLockQueueTest {
  private static final int BUYERS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String LOCKS =
      "SELECT COUNT(*) FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE datname = current_database() AND ";

  private final String url =
      PostgreSqlServer.NEWEST.newUrl() + "&options=-c%20deadlock_timeout=10min";
  private final Jdbi admin = Jdbi.create(DatabaseKind.at(url));
  private final List<Future<Outcome<Order>>> buyers = new ArrayList<>();
  private TransactionFramework.Transactions transactions;
  private OrderingEngine engine;
  private ProductOptionId mug;
  private List<UserId> users;

  private static NewProductOption red(long stock) {
    return NewProductOption.of("red", Money.of(10), stock);
  }

  private void open(DataSource database, NewProductOption option) {
    transactions = TransactionFramework.PLAIN_JDBC.over(database);
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(transactions.joining().answerTimeout(TIMEOUT.multipliedBy(2)).build())
            .commandTimeout(TIMEOUT)
            .build();
    NewProduct product = NewProduct.of("Acme", "Mug").option(option);
    mug = engine.catalog().add(product).orElseThrow().options().get(0).id();
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(100));
    users =
        Stream.generate(() -> engine.users().register(user).orElseThrow().id())
            .limit(BUYERS + 1)
            .toList();
  }

  private void open(NewProductOption option) {
    Schema.in(DatabaseKind.at(url)).migrate();
    open(DatabaseKind.at(url), option);
  }

  @AfterEach
  void auditAndClose() {
    try (OrderingEngine closing = engine) {
      assertThat(closing.audit().drifts()).isEmpty();
    }
  }

  @Test
  void waitingBuyersAreQueuedAndCannotOversell() throws Exception {
    open(red(BUYERS));
    whileBuyersWait(connection -> assertThat(locks("locktype = 'advisory'")).isEqualTo(BUYERS - 1));
    assertThat(acceptedBuyers()).isEqualTo(BUYERS - 1);
  }

  /**
   * The first buyer in the queue waits for the test's row lock. The test's transaction would
   * therefore deadlock if it entered the queue.
   */
  @Test
  void queueIsSkippedIfTransactionAlreadyHoldsRowLock() throws Exception {
    open(red(BUYERS + 2));
    whileBuyersWait(connection -> buy(users.get(BUYERS)).orElseThrow());
    assertThat(acceptedBuyers()).isEqualTo(BUYERS);
  }

  @Test
  void queueIsSkippedOnFirstPurchaseOfLimitedOption() throws Exception {
    open(red(BUYERS + 1).perCustomer(1));
    whileBuyersWait(connection -> assertThat(locks("locktype = 'advisory'")).isZero());
    assertThat(acceptedBuyers()).isEqualTo(BUYERS);
  }

  @Test
  void queueIsNotBlockedByAdvisoryLocksOfApplication() throws Exception {
    open(red(BUYERS + 1));
    admin.useHandle(
        application -> {
          application.execute(
              "SELECT pg_advisory_lock(%1$s), pg_advisory_lock(CAST(CAST('ordering_product_details' AS regclass) AS INTEGER), %1$s)"
                  .formatted(mug.value()));
          whileBuyersWait(connection -> connection);
          assertThat(acceptedBuyers()).isEqualTo(BUYERS);
        });
  }

  @Test
  void queueWorksBehindDruidWallFilter() throws Exception {
    Schema.in(DatabaseKind.at(url)).migrate();
    var config = new WallConfig(PGWallProvider.DEFAULT_CONFIG_DIR);
    config.setStrictSyntaxCheck(false);
    config.setNoneBaseStatementAllow(true);
    config.setMultiStatementAllow(true);
    var wall = new WallFilter();
    wall.setConfig(config);
    try (var pool = new DruidDataSource()) {
      pool.setUrl(url);
      pool.setTestWhileIdle(false);
      pool.setMaxActive(16);
      pool.setProxyFilters(List.of(wall));
      open(pool, red(BUYERS + 1));
      whileBuyersWait(
          connection -> assertThat(locks("locktype = 'advisory'")).isEqualTo(BUYERS - 1));
      assertThat(acceptedBuyers()).isEqualTo(BUYERS);
      engine.close();
      engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(JdbiStore.of(DatabaseKind.at(url)).build())
              .build(); // the audit needs an open data source
    }
  }

  @Test
  void queueIsSkippedIfRoleLacksAdvisoryLockPrivilege() throws Exception {
    Schema.in(DatabaseKind.at(url)).migrate();
    String role = TestDatabase.newPrefix() + "shop";
    admin.useHandle(
        handle -> {
          handle.execute(
              "CREATE ROLE " + role + " LOGIN IN ROLE pg_read_all_data, pg_write_all_data");
          handle.execute("GRANT SET ON PARAMETER deadlock_timeout TO " + role);
          handle.execute(
              "REVOKE EXECUTE ON FUNCTION pg_advisory_xact_lock(integer, integer) FROM PUBLIC");
        });
    var restricted = new PGSimpleDataSource();
    restricted.setURL(url);
    restricted.setUser(role);
    open(restricted, red(BUYERS + 1));
    whileBuyersWait(connection -> assertThat(locks("locktype = 'advisory'")).isZero());
    assertThat(acceptedBuyers()).isEqualTo(BUYERS);
  }

  /**
   * Buys one unit in a transaction, and runs the work in that transaction once all buyers are
   * blocked.
   */
  private void whileBuyersWait(TransactionFramework.Work<?> work) throws SQLException {
    transactions.run(
        (Connection connection) -> {
          buy(users.get(BUYERS)).orElseThrow();
          users.subList(0, BUYERS).forEach(this::startBlockedBuyer);
          return work.in(connection);
        });
  }

  private void startBlockedBuyer(UserId user) {
    var buyer = new FutureTask<>(() -> transactions.run(connection -> buy(user)));
    buyers.add(buyer);
    new Thread(buyer, "buyer").start();
    Waits.await("the buyer is blocked")
        .until(() -> buyer.isDone() || locks("NOT granted") == buyers.size());
  }

  private Outcome<Order> buy(UserId user) {
    return engine.orders().checkout(Checkout.by(user).item(mug, 1));
  }

  private int locks(String condition) {
    return admin.withHandle(handle -> handle.createQuery(LOCKS + condition).mapTo(int.class).one());
  }

  private int acceptedBuyers() throws Exception {
    int accepted = 0;
    for (Future<Outcome<Order>> buyer : buyers) {
      accepted += buyer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).isAccepted() ? 1 : 0;
    }
    return accepted;
  }
}
