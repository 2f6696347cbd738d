package io.orderingengine.benchmarks.checkout;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.BenchmarkStore;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures queries and the audit on a store with many orders. Forking is off, so that all benchmark
 * methods share one populated store.
 */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(0)
@Warmup(iterations = 2, time = 1) // inserting the orders uses up the first iteration
@Measurement(iterations = 2, time = 1)
@Timeout(time = 3, timeUnit = TimeUnit.HOURS) // inserting the existing orders is slow
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class QueryBenchmark {
  private static final PageRequest NEWEST = PageRequest.newestFirst(20);
  private static final Map<String, OrderingEngine> ENGINES = new ConcurrentHashMap<>();

  /** The name of a {@link StoreKind}, in lower case. */
  @Param("postgresql")
  public String store;

  @Param("100000")
  public int orders;

  private SeedData rows;
  private OrderingEngine engine;

  @Setup
  public void open() throws IOException, SQLException {
    rows = SeedData.of(orders);
    OrderingEngine open = ENGINES.get(store + orders);
    if (open == null) {
      StoreKind kind = CheckoutBenchmark.constant(StoreKind.class, store);
      BenchmarkStore shop = BenchmarkStore.open(kind, rows, BenchmarkSettings.read());
      open =
          OrderingEngine.builder().manualMaintenance().store(shop.rows()).bestSellers(true).build();
      ENGINES.put(store + orders, open);
    }
    engine = open;
  }

  private static int random(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }

  private UserId user() {
    return UserId.of(SeedData.id(random(rows.users())));
  }

  @Benchmark
  public Optional<Order> orderById() {
    return engine.orders().find(OrderId.of(SeedData.id(random(orders))));
  }

  @Benchmark
  public Page<Order> newestOrdersOfUser() {
    return engine.orders().page(OrderQuery.all().ofUser(user()), NEWEST);
  }

  @Benchmark
  public Page<Order> newestPaidOrders() {
    return engine.orders().page(OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT), NEWEST);
  }

  @Benchmark
  public Page<BalanceEntry> newestBalanceEntriesOfUser() {
    return engine.balances().history(user(), NEWEST);
  }

  /** Uses a random period for each call, so that the result is not served from a cache. */
  @Benchmark
  public List<BestSeller> bestSellersOfThreeDays() {
    return engine.catalog().bestSellers(Duration.ofDays(3).plusSeconds(random(3_600)), 5);
  }

  @Benchmark
  @BenchmarkMode(Mode.SingleShotTime)
  @Warmup(iterations = 0)
  @Measurement(iterations = 1)
  public long audit() {
    return engine.audit().rows();
  }
}
