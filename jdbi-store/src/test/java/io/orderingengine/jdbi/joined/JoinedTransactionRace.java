package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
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
 * A race between two kinds of checkouts: some run in application transactions, and the others run
 * in the engine's own transactions. Each application transaction also writes a receipt that
 * references the order. The application rolls back about one transaction in four, and retries any
 * transaction that is aborted.
 */
public final class JoinedTransactionRace implements AutoCloseable {
  public static final int APPLICATION_THREADS = 6;
  private static final int CALLERS = 4;
  private static final int CALLS = 24;
  private static final int MAX_ATTEMPTS = 500;
  private static final long STOCK = 60;
  private static final ThreadLocal<Connection> CURRENT = new ThreadLocal<>();

  private final TestDatabase tables;
  private final DataSource pool;
  private final boolean inTransactions;

  /**
   * Users who can afford exactly one order. All threads submit a user's order with the same
   * idempotency key.
   */
  private final List<UserId> poor;

  private final List<UserId> rich;
  private final List<ProductOptionId> scarce;
  private final ProductOptionId plenty;

  private final Map<Integer, Set<Outcome<OrderId>>> sharedKeyOutcomes = new ConcurrentHashMap<>();
  private final Set<OrderId> orders = ConcurrentHashMap.newKeySet();
  private final Map<Long, OrderId> receipts = new ConcurrentHashMap<>();
  private final AtomicInteger rolledBack = new AtomicInteger();
  private final AtomicInteger lost = new AtomicInteger();
  private final AtomicInteger timedOut = new AtomicInteger();
  private final AtomicInteger rejected = new AtomicInteger();

  public JoinedTransactionRace(TestDatabase tables, DataSource pool, boolean inTransactions)
      throws SQLException {
    this.tables = tables;
    this.pool = pool;
    this.inTransactions = inTransactions;
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(tables.open()).events(true).build()) {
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
    if (inTransactions) {
      execute("CREATE TABLE " + receipt() + " (id BIGINT PRIMARY KEY, order_id BIGINT NOT NULL)");
    }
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

  public void run() {
    JdbiStoreBuilder joining = JdbiStore.of(pool).tablePrefix(tables.prefix());
    try (OrderingEngine own =
            OrderingEngine.builder().manualMaintenance().store(tables.open()).events(true).build();
        OrderingEngine joined =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(joining.joining(tracking(CURRENT::get)).build())
                .events(true)
                .build()) {
      ConcurrentCallers.run(
          APPLICATION_THREADS + CALLERS,
          i -> {
            var random = new Random(i);
            for (int call = 0; call < CALLS; call++) {
              if (i < APPLICATION_THREADS && inTransactions) {
                checkoutInTransaction(joined, random, call, 1_000L * i + call);
              } else {
                recordOutcome(call, call(i < APPLICATION_THREADS ? joined : own, random, call));
              }
            }
            return i;
          });
    }
  }

  /**
   * Makes one checkout. For even call numbers, all threads send the same cart with the same
   * idempotency key.
   */
  private Outcome<OrderId> call(OrderingEngine engine, Random random, int call) {
    if (usesSharedKey(call)) {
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

  private static boolean usesSharedKey(int call) {
    return call % 2 == 0;
  }

  private void recordOutcome(int call, Outcome<OrderId> outcome) {
    if (usesSharedKey(call)) {
      sharedKeyOutcomes.computeIfAbsent(call, none -> ConcurrentHashMap.newKeySet()).add(outcome);
    }
    outcome.fold(orders::add, rejection -> rejected.incrementAndGet());
  }

  private void checkoutInTransaction(OrderingEngine joined, Random random, int call, long receipt) {
    boolean rollsBack = random.nextInt(4) == 0;
    long seed = random.nextLong();
    for (int run = 1; run <= MAX_ATTEMPTS; run++) {
      try (Connection connection = pool.getConnection()) {
        connection.setAutoCommit(false);
        CURRENT.set(connection);
        try {
          Outcome<OrderId> outcome = call(joined, new Random(seed), call);
          if (outcome.isAccepted()) {
            write(connection, receipt, outcome.orElseThrow());
          }
          if (rollsBack) {
            connection.rollback();
            rolledBack.incrementAndGet();
          } else {
            connection.commit();
            recordOutcome(call, outcome);
            outcome.fold(order -> receipts.put(receipt, order), rejection -> null);
          }
          return;
        } catch (HostTransactionLostException | SQLException e) {
          lost.incrementAndGet();
          connection.rollback();
        } catch (StoreTimeoutException e) {
          timedOut.incrementAndGet();
          connection.rollback();
        } finally {
          CURRENT.remove();
        }
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
    throw new AssertionError("a transaction was lost " + MAX_ATTEMPTS + " times");
  }

  private void write(Connection connection, long receipt, OrderId order) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement("INSERT INTO " + receipt() + " VALUES (?, ?)")) {
      statement.setLong(1, receipt);
      statement.setLong(2, order.value());
      statement.executeUpdate();
    }
  }

  public void assertHolds() throws SQLException {
    assertThat(sharedKeyOutcomes).as("calls with a shared key").hasSize(CALLS / 2);
    assertThat(sharedKeyOutcomes.values())
        .as("outcomes per idempotency key")
        .allSatisfy(outcome -> assertThat(outcome).singleElement().matches(Outcome::isAccepted));
    assertThat(rejected.get()).as("rejected as out of stock").isPositive();
    assertThat(rolledBack.get() > 0).as("rolled back").isEqualTo(inTransactions);
    if (inTransactions) {
      assertThat(storedReceipts()).as("stored receipts").isEqualTo(receipts);
    }
    try (OrderingStore verificationStore = tables.open()) {
      assertThat(verificationStore.queries().chunk(Table.ORDERS, 0, 10_000))
          .as("stored orders")
          .extracting(row -> OrderId.of(row.id()))
          .containsExactlyInAnyOrderElementsOf(orders);
      StoreInvariants.assertHolds(verificationStore);
    }
  }

  @Override
  public void close() throws SQLException {
    execute("DROP TABLE IF EXISTS " + receipt());
  }

  private Map<Long, OrderId> storedReceipts() throws SQLException {
    Map<Long, OrderId> storedReceipts = new HashMap<>();
    try (Connection connection = tables.dataSource().getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT id, order_id FROM " + receipt())) {
      while (rows.next()) {
        storedReceipts.put(rows.getLong(1), OrderId.of(rows.getLong(2)));
      }
    }
    return storedReceipts;
  }

  @Override
  public String toString() {
    return "%d orders, %d rejected; application: %d committed, %d rolled back, %d lost, %d timed out"
        .formatted(
            orders.size(),
            rejected.get(),
            receipts.size(),
            rolledBack.get(),
            lost.get(),
            timedOut.get());
  }
}
