package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.Conservation;
import io.orderingengine.contract.Crowd;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Hosts that sell in their own transactions, next to callers of an engine that commits by itself.
 * Each host transaction writes a receipt that references the order. One in four is rolled back, and
 * lost ones are retried.
 */
final class JoinedTransactionRace implements AutoCloseable {
  static final int HOSTS = 6;
  private static final int CALLERS = 4;
  private static final int CALLS = 24;
  private static final int MAX_RUNS = 500;
  private static final long STOCK = 60;
  private static final ThreadLocal<Connection> CURRENT = new ThreadLocal<>();

  private final TestDatabase tables;
  private final DataSource pool;
  private final boolean inTransactions;

  /** Each user has money for one order, which everybody sends under one key. */
  private final List<UserId> poor;

  private final List<UserId> rich;
  private final List<ProductOptionId> scarce;
  private final ProductOptionId plenty;

  private final Map<Integer, Set<Outcome<OrderId>>> once = new ConcurrentHashMap<>();
  private final Set<OrderId> orders = ConcurrentHashMap.newKeySet();
  private final Map<Long, OrderId> receipts = new ConcurrentHashMap<>();
  private final AtomicInteger rolledBack = new AtomicInteger();
  private final AtomicInteger lost = new AtomicInteger();
  private final AtomicInteger late = new AtomicInteger();
  private final AtomicInteger refused = new AtomicInteger();

  JoinedTransactionRace(TestDatabase tables, DataSource pool, boolean inTransactions)
      throws SQLException {
    this.tables = tables;
    this.pool = pool;
    this.inTransactions = inTransactions;
    try (OrderingEngine engine =
        OrderingEngine.builder().store(tables.open()).events(true).build()) {
      poor = Stream.generate(() -> user(engine, 1)).limit(CALLS).toList();
      rich = Stream.generate(() -> user(engine, 1_000_000)).limit(4).toList();
      NewProduct mug = NewProduct.of("Acme", "Mug").option("plenty", Money.of(1), 1_000_000);
      mug = mug.option("red", Money.of(1), STOCK).option("blue", Money.of(1), STOCK);
      List<ProductOptionId> all =
          engine.catalog().add(mug).orElseThrow().options().stream()
              .map(ProductOption::id)
              .toList();
      plenty = all.get(0);
      scarce = all.subList(1, 3);
    }
    execute("CREATE TABLE " + receipt() + " (id BIGINT PRIMARY KEY, order_id BIGINT NOT NULL)");
  }

  private static UserId user(OrderingEngine engine, long balance) {
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(balance));
    return engine.users().register(user).orElseThrow().id();
  }

  private String receipt() {
    return "host_" + tables.prefix() + "receipt";
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = tables.dataSource().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  void run() {
    JdbiStoreBuilder joining = JdbiStore.of(pool).tablePrefix(tables.prefix());
    try (OrderingEngine own = OrderingEngine.builder().store(tables.open()).events(true).build();
        OrderingEngine joined =
            OrderingEngine.builder()
                .store(joining.joining(CURRENT::get).build())
                .events(true)
                .build()) {
      Crowd.of(
          HOSTS + CALLERS,
          i -> {
            var random = new Random(i);
            for (int call = 0; call < CALLS; call++) {
              if (i < HOSTS && inTransactions) {
                host(joined, random, call, 1_000L * i + call);
              } else {
                keep(call, call(i < HOSTS ? joined : own, random, call));
              }
            }
            return i;
          });
    }
  }

  /** Every second call is the same for all. */
  private Outcome<OrderId> call(OrderingEngine engine, Random random, int call) {
    if (isOnce(call)) {
      Checkout cart = Checkout.by(poor.get(call)).item(plenty, 1);
      return engine.orders().checkout(cart, "once").map(Order::id);
    }
    Checkout cart = Checkout.by(rich.get(random.nextInt(rich.size())));
    List<ProductOptionId> skus = new ArrayList<>(scarce);
    Collections.shuffle(skus, random);
    for (ProductOptionId sku : skus) {
      cart = cart.item(sku, 1);
    }
    return engine.orders().checkout(cart).map(Order::id);
  }

  private static boolean isOnce(int call) {
    return call % 2 == 0;
  }

  private void keep(int call, Outcome<OrderId> told) {
    if (isOnce(call)) {
      once.computeIfAbsent(call, none -> ConcurrentHashMap.newKeySet()).add(told);
    }
    told.fold(orders::add, no -> refused.incrementAndGet());
  }

  private void host(OrderingEngine joined, Random random, int call, long receipt) {
    boolean changesItsMind = random.nextInt(4) == 0;
    long seed = random.nextLong();
    for (int run = 1; run <= MAX_RUNS; run++) {
      try (Connection connection = pool.getConnection()) {
        connection.setAutoCommit(false);
        CURRENT.set(connection);
        try {
          Outcome<OrderId> told = call(joined, new Random(seed), call);
          if (told.isAccepted()) {
            write(connection, receipt, told.orElseThrow());
          }
          if (changesItsMind) {
            connection.rollback();
            rolledBack.incrementAndGet();
          } else {
            connection.commit();
            keep(call, told);
            told.fold(order -> receipts.put(receipt, order), no -> null);
          }
          return;
        } catch (HostTransactionLostException | SQLException e) {
          lost.incrementAndGet();
          connection.rollback();
        } catch (StoreTimeoutException e) {
          late.incrementAndGet();
          connection.rollback();
        } finally {
          CURRENT.remove();
        }
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
    throw new AssertionError("a transaction was lost " + MAX_RUNS + " times");
  }

  private void write(Connection connection, long receipt, OrderId order) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement("INSERT INTO " + receipt() + " VALUES (?, ?)")) {
      statement.setLong(1, receipt);
      statement.setLong(2, order.value());
      statement.executeUpdate();
    }
  }

  void assertHolds() throws SQLException {
    assertThat(once).as("calls that all have made").hasSize(CALLS / 2);
    assertThat(once.values())
        .as("what is told under one key: always the one order, never a no")
        .allSatisfy(told -> assertThat(told).singleElement().matches(Outcome::isAccepted));
    assertThat(refused.get()).as("refused for the stock").isPositive();
    assertThat(rolledBack.get() > 0).as("rolled back").isEqualTo(inTransactions);
    assertThat(kept()).as("the host's rows").isEqualTo(receipts);
    try (OrderingStore books = tables.open()) {
      assertThat(books.queries().chunk(Table.ORDERS, 0, 10_000))
          .as("orders in the rows, and those told and committed")
          .extracting(row -> OrderId.of(row.id()))
          .containsExactlyInAnyOrderElementsOf(orders);
      Conservation.assertHolds(books);
    }
  }

  @Override
  public void close() throws SQLException {
    execute("DROP TABLE " + receipt());
  }

  private Map<Long, OrderId> kept() throws SQLException {
    Map<Long, OrderId> kept = new HashMap<>();
    try (Connection connection = tables.dataSource().getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT id, order_id FROM " + receipt())) {
      while (rows.next()) {
        kept.put(rows.getLong(1), OrderId.of(rows.getLong(2)));
      }
    }
    return kept;
  }

  @Override
  public String toString() {
    return "%d orders, %d refused; hosts: %d committed, %d rolled back, %d lost, %d timed out"
        .formatted(
            orders.size(),
            refused.get(),
            receipts.size(),
            rolledBack.get(),
            lost.get(),
            late.get());
  }
}
