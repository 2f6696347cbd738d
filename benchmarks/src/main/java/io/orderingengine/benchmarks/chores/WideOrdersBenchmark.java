package io.orderingengine.benchmarks.chores;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.bulk.BulkCommand;
import io.orderingengine.bulk.BulkCommands;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.TaxRates;
import io.orderingengine.report.Reports;
import io.orderingengine.support.Truncate;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Takes invoices with the most lines that a cart allows through a month's work, with a heap of 256
 * MB. Prints the time of each step, and fails if one runs out of memory.
 */
@Fork(value = 1, jvmArgsAppend = "-Xmx256m")
@BenchmarkMode(Mode.SingleShotTime)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class WideOrdersBenchmark {

  /** More unpaid orders than the expiry reads at once. */
  private static final int ABANDONED = 110;

  @Param("500")
  public int orders;

  @Param({"postgresql", "mysql"})
  public String store;

  private final List<OrderId> ids = new ArrayList<>();
  private final List<String> failed = new ArrayList<>();
  private final SettableClock clock = SettableClock.at(Instant.now());
  private ChoreShop shop;
  private OrderingEngine engine;
  private UserId customer;

  @Setup
  public void open() throws IOException, SQLException {
    shop = ChoreShop.open(store, clock);
    engine = shop.engine();
    customer = shop.addCustomer("Ada");
    Checkout cart =
        Checkout.by(customer)
            .tax(TaxRates.percentIncluded(19))
            .items(
                shop.addOptions(Checkout.MAX_ITEMS).stream()
                    .map(option -> new CheckoutItem(option, 1))
                    .toList());
    for (int i = 0; i < orders; i++) {
      ids.add(engine.orders().place(cart).orElseThrow().id());
      engine.orders().acceptUnpaid(ids.get(i)).orElseThrow();
    }
    for (int i = 0; i < ABANDONED; i++) {
      engine.orders().place(cart.payWithin(Duration.ofMinutes(1))).orElseThrow();
    }
    clock.advance(Duration.ofMinutes(2));
    shop.analyze();
  }

  @Benchmark
  public void month() {
    var console = new ConsoleClient(engine);
    Reports reports = engine.reports();
    ZoneId zone = ZoneOffset.UTC;
    LocalDate last = LocalDate.now(zone).plusDays(1);
    LocalDate first = last.minusDays(2);
    PageRequest all = PageRequest.oldestFirst(PageRequest.MAX_SIZE);

    step("expiry", () -> expire() == ABANDONED);
    step("orders to ship", () -> Page.stream(all, this::toShip).count() == orders);
    step("overview", () -> console.get("").contains("<main"));
    ProductOptionId option =
        engine.orders().find(ids.get(0)).orElseThrow().items().get(0).optionId();
    step(
        "review of a bulk cancellation",
        () -> console.get("act?do=cancel-orders&option=" + option).contains("name=\"orders\""));
    step("shipping", () -> inBulk((bulk, id) -> bulk.ship(id, NewShipment.ofRest(), "" + id)));
    step(
        "open invoices",
        () -> Page.stream(all, page -> reports.openInvoices(zone, page)).count() == orders);
    step("customer", () -> console.get("find?of=customer&q=" + customer).contains("<main"));
    Money price = engine.orders().find(ids.get(0)).orElseThrow().toPay();
    step("statement", () -> inBulk((bulk, id) -> bulk.recordTransfer(id, "line-" + id, price)));
    step("invoices", () -> reports.invoices(first, last, zone).count() == orders);
    step("journal", () -> reports.journal(first, last, zone).count() >= orders);
    step("payments", () -> reports.paymentEvents(first, last, zone).count() == orders);
    step("orders.csv", () -> console.get("orders.csv").lines().count() > orders);
    step("audit", () -> engine.audit().isClean());

    if (!failed.isEmpty()) {
      throw new IllegalStateException("these steps have failed: " + failed);
    }
  }

  private long expire() {
    return Stream.generate(() -> engine.maintenance().runOnce(MaintenanceTask.EXPIRY))
        .mapToLong(run -> run.orElseThrow().expiredOrders())
        .takeWhile(expired -> expired > 0)
        .sum();
  }

  private Page<Order> toShip(PageRequest request) {
    return engine.orders().readyToShip(OrderQuery.all(), request);
  }

  private <T> boolean inBulk(BiFunction<BulkCommands, OrderId, BulkCommand<T>> command) {
    Set<Boolean> accepted = new HashSet<>();
    engine.inBulk(ids, command, (id, outcome) -> accepted.add(outcome.isAccepted()));
    return accepted.equals(Set.of(true));
  }

  private void step(String name, Callable<Boolean> work) {
    Stopwatch watch = Stopwatch.start();
    String result;
    try {
      result = work.call() ? "ok" : "a wrong result";
    } catch (Exception | OutOfMemoryError failure) {
      result = Truncate.value(failure.toString());
    }
    System.out.printf("%n%s: %s after %.1f s", name, result, watch.millis() / 1_000);
    if (!result.equals("ok")) {
      failed.add(name);
    }
  }
}
