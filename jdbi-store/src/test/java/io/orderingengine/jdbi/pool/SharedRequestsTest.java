package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderSnapshot;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Tests reads that share requests, on a pool of two connections, of which the test holds one. */
@Tag("everything")
class SharedRequestsTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final int CUSTOMERS = 6;
  private static final String BLOCKER = "blocker";

  private final HikariDataSource pool = new HikariDataSource();
  private final AtomicInteger executed = new AtomicInteger();
  private final List<Customer> customers = new ArrayList<>();
  private volatile JdbcProxy.Interceptor statements = (sql, proceed) -> proceed.call();
  private final Semaphore blockerMayEnd = new Semaphore(0);
  private final List<Connection> opened = new CopyOnWriteArrayList<>();
  private Connection held;
  private TestDatabase database;
  private OrderingStore store;
  private OrderingEngine engine;
  private OrderingEngine otherProcess;

  private record Customer(User user, Product product, IssuedCouponId coupon, OrderId order) {
    ProductOptionId option() {
      return product.options().get(0).id();
    }

    Checkout cart() {
      return Checkout.by(user.id()).item(option(), 1);
    }
  }

  private void open(DatabaseKind kind, UnaryOperator<OrderingStore> wrapper) throws SQLException {
    database = kind.take();
    pool.setMaximumPoolSize(2);
    pool.setConnectionTimeout(LIMIT.toMillis());
    DataSource recording =
        JdbcProxy.of(
            DataSource.class,
            database.unpooled(),
            (method, proceed) -> {
              Object result = proceed.call();
              if (result instanceof Connection connection) {
                opened.add(connection);
              }
              return result;
            });
    pool.setMinimumIdle(1);
    pool.setDataSource(JdbcProxy.statements(recording, this::execute));
    held = pool.getConnection();
    store = database.store(pool).build();
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(wrapper.apply(store))
            .commandTimeout(LIMIT)
            .build();
    otherProcess = OrderingEngine.builder().manualMaintenance().store(database.open()).build();
    IntStream.range(0, CUSTOMERS).forEach(this::addCustomer);
  }

  private Object execute(String sql, Callable<Object> proceed) throws Exception {
    if (!sql.contains(database.prefix())) {
      return proceed.call();
    }
    if (Thread.currentThread().getName().equals(BLOCKER)) {
      blockerMayEnd.acquire();
      return proceed.call();
    }
    executed.incrementAndGet();
    return statements.call(sql, proceed);
  }

  private void addCustomer(int number) {
    NewUser named = NewUser.named("Ada").externalId("user-" + number);
    User user = otherProcess.users().register(named.openingBalance(Money.of(99))).orElseThrow();
    NewProduct mug =
        NewProduct.named("Mug").option("S", Money.of(10 + number), 9).option("L", Money.of(20), 9);
    Product product = otherProcess.catalog().add(mug).orElseThrow();
    Checkout cart = Checkout.by(user.id()).item(product.option("S").id(), 1);
    OrderId order =
        otherProcess
            .orders()
            .checkout(cart.metadata("name", "no. " + number), "key")
            .orElseThrow()
            .id();
    IssuedCouponId coupon = ShopFixtures.over(otherProcess).coupon(user, 1 + number).id();
    customers.add(new Customer(user, product, coupon, order));
  }

  @AfterEach
  void close() throws SQLException {
    held.close();
    engine.close();
    otherProcess.close();
    pool.close();
    database.close();
  }

  private Map<String, Function<Customer, Object>> reads() {
    Map<String, Function<Customer, Object>> reads = new LinkedHashMap<>();
    reads.put("product", each -> engine.catalog().find(each.product.id()));
    reads.put("one product", each -> engine.catalog().find(customers.get(0).product.id()));
    reads.put("missing product", each -> engine.catalog().find(ProductId.of(each.order.value())));
    reads.put("option", each -> engine.catalog().findOption(each.option()));
    reads.put(
        "options",
        each -> engine.catalog().findOptions(List.of(each.option(), customers.get(0).option())));
    reads.put("user", each -> engine.users().find(each.user.id()));
    reads.put("user by key", each -> engine.users().findByExternalId(each.user.externalId()));
    reads.put("balance", each -> engine.balances().find(each.user.id()));
    reads.put("quote", each -> engine.orders().quote(each.cart().coupon(each.coupon)));
    reads.put("order", each -> engine.orders().find(each.order));
    reads.put("details", each -> engine.orders().details(each.order));
    reads.put("unused key", each -> engine.orders().forUser(each.user.id()).findByKey("other"));
    reads.put("search", each -> engine.catalog().search(ProductQuery.all()));
    return reads;
  }

  /** Starts a call, and returns when it waits or has ended. */
  private static <T> Future<T> start(String threadName, Callable<T> call) {
    var task = new FutureTask<>(call);
    var caller = new Thread(task, threadName);
    caller.start();
    Waits.await("the caller waits")
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> task.isDone() || caller.getState().name().endsWith("WAITING"));
    return task;
  }

  /** Starts each customer's call while the connection is taken, and returns the results. */
  private List<Object> together(Function<Customer, Object> read) {
    Future<?> blocker = start(BLOCKER, () -> engine.users().find(customers.get(0).user.id()));
    Waits.await("the connection is taken").until(blockerMayEnd::hasQueuedThreads);
    List<Future<Object>> calls =
        customers.stream()
            .map(each -> start("order " + each.order, () -> read.apply(each)))
            .toList();
    blockerMayEnd.release();
    assertThat(blocker).succeedsWithin(LIMIT);
    return calls.stream()
        .<Object>map(call -> assertThat(call).succeedsWithin(LIMIT).actual())
        .toList();
  }

  @OnEachDatabase
  void waitingReadsShareAConnectionAndGetTheirOwnResults(DatabaseKind kind) throws SQLException {
    open(kind, UnaryOperator.identity());
    for (Map.Entry<String, Function<Customer, Object>> read : reads().entrySet()) {
      List<Object> alone = customers.stream().map(read.getValue()).toList();
      executed.set(0);
      var unused = read.getValue().apply(customers.get(0));
      int ofOneCaller = executed.getAndSet(0);

      assertThat(together(read.getValue())).as(read.getKey()).isEqualTo(alone);
      if (kind == DatabaseKind.H2 && read.getKey().equals("unused key")) {
        continue; // H2 has no round trips, and runs a statement for each key of several columns
      }
      // The first search has its turn at once, and then waits for the connection.
      assertThat(executed)
          .as(read.getKey())
          .hasValueLessThanOrEqualTo(
              read.getKey().equals("search") ? 2 * ofOneCaller : ofOneCaller);
    }
  }

  @OnEachDatabase
  void keyFindsItsOwnOrder(DatabaseKind kind) throws SQLException {
    open(kind, UnaryOperator.identity());

    assertThat(
            together(
                each ->
                    engine.orders().forUser(each.user.id()).findByKey("key").orElseThrow().id()))
        .isEqualTo(customers.stream().map(Customer::order).toList());
  }

  /** Only a request of its own is cancelled at the command's deadline. */
  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void commandLooksUpItsProductAlone(DatabaseKind kind) throws SQLException {
    open(kind, UnaryOperator.identity());
    List<String> sent = new CopyOnWriteArrayList<>();
    statements =
        (sql, proceed) -> {
          sent.add(sql);
          return proceed.call();
        };
    Function<Customer, Object> add =
        each ->
            engine
                .catalog()
                .addOption(
                    ProductId.of(each.order.value()), NewProductOption.of("XL", Money.of(1), 1));
    Object rejected = add.apply(customers.get(0));
    String lookup = sent.get(0);
    sent.clear();

    assertThat(together(add)).contains(rejected);
    assertThat(sent).filteredOn(lookup::equals).hasSize(CUSTOMERS);
  }

  /** The first reader's request has run, but she has not yet received its rows. */
  @OnEachDatabase
  void readerSeesACommitThatFollowsARunningRequest(DatabaseKind kind) throws SQLException {
    open(kind, UnaryOperator.identity());
    Customer ada = customers.get(0);
    for (String name :
        List.of("product", "option", "balance", "quote", "order", "details", "search")) {
      Function<Customer, Object> read = reads().get(name);
      var resume = new CompletableFuture<Boolean>();
      var hasRun = new AtomicBoolean();
      statements =
          (sql, proceed) -> {
            Object result = proceed.call();
            if (!hasRun.getAndSet(true)) {
              resume.join();
            }
            return result;
          };
      Future<Object> first = start("first", () -> read.apply(ada));
      Waits.await("the request has run").untilTrue(hasRun);
      otherProcess
          .catalog()
          .changePrice(ada.option(), Money.of(30 + name.length() + executed.get()))
          .orElseThrow();
      otherProcess.orders().refundGoodwill(ada.order, Money.of(1)).orElseThrow();

      Future<Object> second = start("second", () -> read.apply(ada));
      resume.complete(true);

      assertThat(first).succeedsWithin(LIMIT);
      assertThat(second).as(name).succeedsWithin(LIMIT).isEqualTo(read.apply(ada));
    }
  }

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void connectionThatIsCutDuringASharedReadFailsNobody(DatabaseKind kind) throws SQLException {
    open(kind, UnaryOperator.identity());
    for (String name : List.of("product", "quote", "details")) {
      Function<Customer, Object> read = reads().get(name);
      List<Object> alone = customers.stream().map(read).toList();
      var isCut = new AtomicBoolean();
      statements =
          (sql, proceed) -> {
            if (!isCut.getAndSet(true)) {
              kind.kill(opened.get(opened.size() - 1), database.unpooled());
            }
            return proceed.call();
          };

      assertThat(together(read)).as(name).isEqualTo(alone);
      assertThat(isCut).isTrue();
    }
  }

  @OnEachDatabase
  void oddKeysDoNotJoinTheOthers(DatabaseKind kind) throws SQLException {
    open(kind, UnaryOperator.identity());
    List<String> keys =
        List.of("user-0", "user-1\0", "x".repeat(100_000), "\ud800", "USER-4", "user-5");
    Function<Customer, Object> find =
        each -> {
          try {
            return engine.users().findByExternalId(keys.get(customers.indexOf(each)));
          } catch (RuntimeException refused) {
            return refused.getClass();
          }
        };
    List<Object> alone = customers.stream().map(find).toList();
    executed.set(0);

    assertThat(together(find)).isEqualTo(alone).contains(Optional.of(customers.get(5).user));
    assertThat(executed).hasValueLessThanOrEqualTo(3);
  }

  /** Hides each order from all threads but the one that is named after it. */
  private static final class OwnOrdersOnly extends ForwardingStore {
    OwnOrdersOnly(OrderingStore store) {
      super(store);
    }

    @Override
    public StoreQueries queries() {
      StoreQueries all = super.queries();
      return (StoreQueries)
          Proxy.newProxyInstance(
              StoreQueries.class.getClassLoader(),
              new Class<?>[] {StoreQueries.class},
              (proxy, method, arguments) -> {
                Object result = method.invoke(all, arguments);
                return result instanceof OrderSnapshot found
                    ? new OrderSnapshot(
                        found.orders().stream()
                            .filter(
                                rows ->
                                    Thread.currentThread()
                                        .getName()
                                        .equals("order " + rows.order().id()))
                            .toList(),
                        found.rows(),
                        RowIds.none())
                    : result;
              });
    }
  }

  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void forwardingStoreAnswersEachCallerOnHerOwnThread(DatabaseKind kind) throws SQLException {
    open(kind, OwnOrdersOnly::new);
    executed.set(0);

    assertThat(together(each -> engine.orders().details(each.order).isPresent()))
        .containsOnly(true);
    assertThat(executed).hasValue(1);
    assertThat(together(each -> engine.orders().details(customers.get(0).order).isPresent()))
        .containsExactly(true, false, false, false, false, false);
  }

  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void callerMayChangeHerLists(DatabaseKind kind) throws SQLException {
    open(kind, UnaryOperator.identity());
    StoreQueries queries = store.queries();
    Customer ada = customers.get(0);
    RowIds order = RowIds.of(ada.order.value());
    List<Supplier<Collection<?>>> lists =
        List.of(
            () -> queries.products(new Keyset(true, null, 5)),
            () -> queries.searchProducts(ProductQuery.all()).page(),
            () -> queries.find(Table.PRODUCT_OPTIONS, RowIds.of(ada.option().value())),
            () -> queries.users("Ada", 5),
            () -> queries.orderSnapshot(order, List.of(Table.REFUNDS)).rows().keySet(),
            () -> queries.orderSnapshot(order, List.of(Table.REFUNDS)).orders().get(0).items());
    for (Supplier<Collection<?>> list : lists) {
      assertThat(list.get().removeIf(row -> true)).isTrue();
      assertThat(together(each -> list.get().removeIf(row -> true))).containsOnly(true);
    }
  }
}
