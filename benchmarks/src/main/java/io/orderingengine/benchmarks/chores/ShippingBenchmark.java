package io.orderingengine.benchmarks.chores;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.Shipment;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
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
 * Compares a carrier's file and the console's bulk shipping with {@link PlainSql}. Each order has
 * two items. A tenth of the options are on pre-order, and newer orders wait for them.
 */
@Fork(1)
@Warmup(iterations = 1, time = 30)
@Measurement(iterations = 3, time = 4)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class ShippingBenchmark {

  private static final int OPTIONS = 300;
  private static final int SLIPS = 100;

  @Param({"1000"})
  public int parcels;

  @Param({"postgresql", "mysql"})
  public String store;

  /** Either {@code bulk}, or {@code loop} for one call per parcel. */
  @Param("bulk")
  public String calls;

  private ChoreShop shop;
  private OrderingEngine engine;
  private ConsoleClient console;
  private List<ProductOptionId> options;
  private UserId customer;

  /**
   * The total milliseconds of each way to ship the {@link #parcels}. With {@code -Dnetwork}, also
   * the round trips per parcel. Divide by {@code rounds}.
   */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Times {
    public long rounds;
    public double sql;
    public double file;
    public double fileTrips;
    public double ifReady;
    public double ifReadyTrips;
    public double repeated;
    public double repeatedTrips;
    public double console;
    public double consoleTrips;
  }

  @Setup
  public void open() throws IOException, SQLException {
    shop = ChoreShop.open(store);
    engine = shop.engine();
    console = new ConsoleClient(engine);
    options = shop.addOptions(OPTIONS);
    customer = shop.addCustomer("Ada");
  }

  @TearDown
  public void audit() {
    shop.requireCleanAudit();
  }

  @Benchmark
  public void shippingDay(Times times) throws Exception {
    times.rounds++;
    List<ProductOptionId> scarce = options.subList(0, OPTIONS / 10);
    scarce.forEach(id -> engine.catalog().setStockLevel(id, 1_000_000, 0, null).orElseThrow());
    List<Order> first = sell();
    List<Order> second = sell();
    List<Order> third = sell();
    List<Order> waiting = scarce.stream().map(this::preOrder).toList();

    times.sql += new PlainSql(shop.plain(), parcels).ship(first);

    Stopwatch file = Stopwatch.start();
    ship(first, NewShipment.ofRest(), /* isRepeated= */ false);
    times.file += file.millis();
    times.fileTrips += file.tripsPer(parcels);

    Stopwatch ifReady = Stopwatch.start();
    ship(second, NewShipment.ofRest().ifReady(), /* isRepeated= */ false);
    times.ifReady += ifReady.millis();
    times.ifReadyTrips += ifReady.tripsPer(parcels);

    Stopwatch repeated = Stopwatch.start();
    ship(second, NewShipment.ofRest().ifReady(), /* isRepeated= */ true);
    times.repeated += repeated.millis();
    times.repeatedTrips += repeated.tripsPer(parcels);

    for (int from = 0; from < parcels; from += SLIPS) {
      shipSlips(third.subList(from, Math.min(parcels, from + SLIPS)), times);
    }
    waiting.forEach(order -> engine.orders().cancel(order.id()).orElseThrow());
  }

  private List<Order> sell() throws InterruptedException, ExecutionException {
    return ChoreShop.inParallel(
        parcels,
        i ->
            engine
                .orders()
                .checkout(
                    Checkout.by(customer)
                        .item(options.get(i % OPTIONS), 1)
                        .item(options.get((7 * i + 1) % OPTIONS), 1),
                    UUID.randomUUID().toString())
                .orElseThrow());
  }

  /** Leaves only the reserved units on the shelf, and sells one more. */
  private Order preOrder(ProductOptionId option) {
    long reserved = engine.catalog().stockLevel(option).orElseThrow().reserved();
    engine.catalog().setStockLevel(option, reserved, 1, null).orElseThrow();
    return shop.buyByCard(Checkout.by(customer).item(option, 1));
  }

  private void ship(List<Order> orders, NewShipment parcel, boolean isRepeated) {
    BiConsumer<Order, Outcome<Shipment>> check =
        (order, outcome) -> {
          if (!outcome.isAccepted() || outcome.wasReplayed() != isRepeated) {
            throw new IllegalStateException("order " + order.id() + ": " + outcome);
          }
        };
    if (calls.equals("loop")) {
      for (Order order : orders) {
        String number = numberOf(order);
        check.accept(order, engine.orders().ship(order.id(), parcel.reference(number), number));
      }
    } else {
      engine.inBulk(
          orders,
          (bulk, order) ->
              bulk.ship(order.id(), parcel.reference(numberOf(order)), numberOf(order)),
          check);
    }
  }

  /** Times only the submission of the form. */
  private void shipSlips(List<Order> orders, Times times) throws Exception {
    String ids = orders.stream().map(order -> "" + order.id()).collect(Collectors.joining("_"));
    String form = console.get("act?do=ship-orders&page=" + ids);
    Map<String, String> numbers =
        orders.stream()
            .collect(
                Collectors.toMap(order -> "tracking-" + order.id(), ShippingBenchmark::numberOf));

    Stopwatch watch = Stopwatch.start();
    String result = console.submit(form, numbers);
    times.console += watch.millis();
    times.consoleTrips += watch.tripsPer(parcels);
    if (!result.contains("<dd>" + orders.size() + "</dd>")) {
      throw new IllegalStateException("not all orders were shipped: " + result);
    }
  }

  /** A carrier gives a shop consecutive numbers. */
  private static String numberOf(Order order) {
    return "1Z999AA1" + (1_000_000_000 + order.id().value());
  }
}
