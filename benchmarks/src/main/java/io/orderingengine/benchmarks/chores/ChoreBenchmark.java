package io.orderingengine.benchmarks.chores;

import io.orderingengine.OrderingEngine;
import io.orderingengine.bulk.BulkCommand;
import io.orderingengine.bulk.BulkCommands;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Compares a shop's chores with {@link PlainSql}. A round does each chore once with new items, and
 * the two implementations take turns, so that both meet the same tables and the same machine.
 */
@Fork(1)
@Warmup(iterations = 2, time = 15)
@Measurement(iterations = 3, time = 5)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class ChoreBenchmark {

  @Param({"500", "20000"})
  public int items;

  @Param({"postgresql", "mysql"})
  public String store;

  /** Either {@code bulk}, or {@code loop} for one call per item. */
  @Param("bulk")
  public String calls;

  private ChoreShop shop;
  private OrderingEngine engine;
  private int round;

  /**
   * The total milliseconds of each chore in the engine and in plain SQL. With {@code -Dnetwork},
   * also the engine's round trips per item. Divide by {@code rounds}.
   */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Times {
    public long rounds;
    public double catalog;
    public double catalogSql;
    public double catalogTrips;
    public double prices;
    public double pricesSql;
    public double pricesTrips;
    public double users;
    public double usersSql;
    public double usersTrips;
    public double coupons;
    public double couponsSql;
    public double couponsTrips;
    public double stock;
    public double stockSql;
    public double stockTrips;
    public double statement;
    public double statementSql;
    public double statementTrips;
  }

  @Setup
  public void open() throws IOException, SQLException {
    shop = ChoreShop.open(store);
    engine = shop.engine();
  }

  @TearDown
  public void audit() {
    shop.requireCleanAudit();
  }

  @Benchmark
  public void chores(Times times) throws SQLException, InterruptedException, ExecutionException {
    round++;
    times.rounds++;
    var sql = new PlainSql(shop.plain(), items);

    times.catalogSql += sql.addProducts(this::name);
    Run<Product> products =
        each(
            i -> engine.catalog().add(product(i), name(i)),
            (bulk, i) -> bulk.addProduct(product(i), name(i)));
    times.catalog += products.millis;
    times.catalogTrips += products.trips;
    IntFunction<ProductOptionId> option = i -> products.values.get(i).onlyOption().id();

    times.pricesSql += sql.updateOptions("price", this::name);
    Run<?> prices =
        each(
            i -> engine.catalog().changePrice(option.apply(i), price(i)),
            (bulk, i) -> bulk.changePriceBySku(name(i), price(i)));
    times.prices += prices.millis;
    times.pricesTrips += prices.trips;

    times.usersSql += sql.registerUsers();
    Run<User> users =
        each(
            i -> engine.users().register(NewUser.named("User " + i), name(i)),
            (bulk, i) -> bulk.registerUser(NewUser.named("User " + i), name(i)));
    times.users += users.millis;
    times.usersTrips += users.trips;

    CouponId coupon = engine.coupons().create(NewCoupon.of(Money.of(5), items)).orElseThrow().id();
    times.couponsSql += sql.issueCoupons(coupon.value(), i -> users.values.get(i).id().value());
    Run<?> coupons =
        each(
            i -> engine.coupons().issue(coupon, users.values.get(i).id(), "mailing"),
            (bulk, i) -> bulk.issueCoupon(coupon, users.values.get(i).id(), "mailing"));
    times.coupons += coupons.millis;
    times.couponsTrips += coupons.trips;

    List<OrderId> orders =
        ChoreShop.inParallel(
            items,
            i ->
                engine
                    .orders()
                    .place(Checkout.by(users.values.get(i).id()).item(option.apply(i), 1))
                    .orElseThrow()
                    .id());
    times.statementSql += sql.payOrders(i -> orders.get(i).value());
    Run<?> statement =
        each(
            i -> engine.payments().recordTransfer(orders.get(i), name(i), price(i)),
            (bulk, i) -> bulk.recordTransfer(orders.get(i), name(i), price(i)));
    times.statement += statement.millis;
    times.statementTrips += statement.trips;

    times.stockSql += sql.updateOptions("stock", this::name);
    Run<?> stock = feed(option);
    times.stock += stock.millis;
    times.stockTrips += stock.trips;
  }

  /** Returns the SKU, the key and the bank's reference of an item. */
  private String name(int item) {
    return round + "-" + item;
  }

  private NewProduct product(int item) {
    return NewProduct.of("Acme", "Mug " + item)
        .option(NewProductOption.of("red", Money.of(100), 50).externalId(name(item)));
  }

  private static Money price(int item) {
    return Money.of(200 + item % 7);
  }

  private record Run<T>(List<T> values, double millis, double trips) {}

  private <T> Run<T> each(
      IntFunction<Outcome<T>> single, BiFunction<BulkCommands, Integer, BulkCommand<T>> inBulk) {
    List<Integer> all = IntStream.range(0, items).boxed().toList();
    return timed(
        outcomes -> {
          if (calls.equals("loop")) {
            all.forEach(item -> outcomes.accept(single.apply(item)));
          } else {
            engine.inBulk(all, inBulk, (item, outcome) -> outcomes.accept(outcome));
          }
        });
  }

  /** Every option has an unshipped order, and so have those of the earlier rounds. */
  private Run<StockLevel> feed(IntFunction<ProductOptionId> option) {
    Instant now = Instant.now();
    List<StockLine> lines =
        IntStream.range(0, items).mapToObj(i -> StockLine.of(name(i), 40)).toList();
    return timed(
        outcomes -> {
          if (calls.equals("loop")) {
            for (int i = 0; i < items; i++) {
              outcomes.accept(engine.catalog().setStockOnHand(option.apply(i), 40, now));
            }
          } else {
            engine.catalog().setStockLevels(lines, now).values().forEach(outcomes);
          }
        });
  }

  private <T> Run<T> timed(Consumer<Consumer<Outcome<T>>> chore) {
    List<T> values = new ArrayList<>();
    Stopwatch watch = Stopwatch.start();
    chore.accept(
        outcome -> {
          if (outcome.wasReplayed()) {
            throw new IllegalStateException("nothing was changed: " + outcome);
          }
          values.add(outcome.orElseThrow());
        });
    return new Run<>(values, watch.millis(), watch.tripsPer(items));
  }
}
