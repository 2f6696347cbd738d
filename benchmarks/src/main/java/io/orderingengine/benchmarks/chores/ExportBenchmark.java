package io.orderingengine.benchmarks.chores;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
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
 * Compares each of the console's exports with one SELECT of the rows that it shows, written as
 * text. An order has three items, two tax rates, an address, a card payment and a parcel. Every
 * fifteenth has a return.
 */
@Fork(1)
@Warmup(iterations = 1, time = 45)
@Measurement(iterations = 3, time = 4)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class ExportBenchmark {

  private static final int OPTIONS = 300;
  private static final Instant FIRST_DAY = Instant.parse("2026-04-01T06:00:00Z");
  private static final String PERIOD = "?first=2026-04-01&last=2026-04-30";

  private static final String ORDERS =
      """
      SELECT o.id, o.external_id, o.created_at, o.status, o.user_id, u.name, u.email,
        o.discount_amount, o.fee_amount, o.payment_amount, p.paid_at, p.reference, i.name,
        i.quantity, i.refunded, i.checkout_tax,
        (SELECT SUM(r.amount) FROM ordering_refund AS r WHERE r.order_id = o.id)
      FROM ordering_order AS o JOIN ordering_user AS u ON u.id = o.user_id
      JOIN ordering_payment AS p ON p.order_id = o.id
      JOIN ordering_order_item AS i ON i.order_id = o.id ORDER BY o.created_at DESC, o.id DESC
      """;

  private static final String INVOICES =
      """
      SELECT p.paid_at, o.id, o.external_id, p.amount, t.* FROM ordering_payment AS p
      JOIN ordering_order AS o ON o.id = p.order_id
      JOIN ordering_order_tax AS t ON t.order_id = o.id ORDER BY p.paid_at, o.id
      """;

  private static final String PAYMENTS =
      """
      SELECT p.created_at, o.id, o.external_id, p.reference, p.received, r.amount, r.done_at
      FROM ordering_outside_payment AS p JOIN ordering_order AS o ON o.id = p.order_id
      LEFT JOIN ordering_repayment AS r ON r.order_id = o.id ORDER BY o.id DESC
      """;

  @Param("3000")
  public int orders;

  @Param({"postgresql", "mysql"})
  public String store;

  /** The number of days of the month on which the orders were placed. */
  @Param("30")
  public int days;

  /** The percentage of the orders that were edited after their payment. */
  @Param({"0", "20"})
  public int edited;

  private final SettableClock clock = SettableClock.at(FIRST_DAY);
  private ChoreShop shop;
  private OrderingEngine engine;
  private ConsoleClient console;

  /** The total milliseconds of each export and of its SELECT. Divide by {@code rounds}. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Times {
    public long rounds;
    public double orders;
    public double ordersSql;
    public double invoices;
    public double invoicesSql;
    public double payments;
    public double paymentsSql;
    public double closing;
  }

  @Setup
  public void open() throws Exception {
    shop = ChoreShop.open(store, clock);
    engine = shop.engine();
    console = new ConsoleClient(engine);

    List<ProductOptionId> options = shop.addOptions(OPTIONS);
    List<UserId> customers = ChoreShop.inParallel(orders / 4, i -> shop.addCustomer("Ada " + i));
    for (int day = 0; day < days; day++) {
      clock.set(FIRST_DAY.plus(Duration.ofDays(day)));
      int first = day * (orders / days);
      var unused =
          ChoreShop.inParallel(
              orders / days,
              i -> sell(first + i, customers.get((first + i) % customers.size()), options));
    }
    shop.analyze();
  }

  private Order sell(int number, UserId customer, List<ProductOptionId> options) {
    IntFunction<ProductOptionId> option = i -> options.get((number + 37 * i) % OPTIONS);
    Checkout cart =
        Checkout.by(customer)
            .item(option.apply(0), 2)
            .item(option.apply(1), 1)
            .item(option.apply(2), 1)
            .addFee(Money.of(490))
            .tax(TaxRates.percentIncluded(19).percentFor(option.apply(1), 7))
            .metadata("street", number + " Mill Road")
            .metadata("city", "Leeds");
    clock.advance(Duration.ofMillis(100));
    Order order = shop.buyByCard(cart);
    String key = "order-" + number;

    if (number % 100 < edited) {
      NewEdit swap =
          NewEdit.empty()
              .remove(option.apply(2), 1)
              .add(option.apply(3), 2)
              .tax(TaxRates.percentIncluded(19))
              .fromBalance();
      engine.orders().edit(order.id(), swap, key).orElseThrow();
    }
    engine.orders().ship(order.id(), NewShipment.ofRest().reference(key), key).orElseThrow();
    if (number % 15 == 0) {
      var returned = List.of(ReturnedItem.toStock(option.apply(0), 1).fromCustomer());
      engine.orders().grantRefund(order.id(), NewRefund.empty().items(returned), key).orElseThrow();
    }
    return order;
  }

  @TearDown
  public void audit() {
    shop.requireCleanAudit();
  }

  @Benchmark
  public void exports(Times times) throws Exception {
    times.rounds++;
    times.ordersSql += select(ORDERS);
    times.orders += download("orders.csv", orders);
    times.invoicesSql += select(INVOICES);
    times.invoices += download("invoices.csv", orders);
    times.paymentsSql += select(PAYMENTS);
    times.payments += download("payments.csv", orders);
  }

  /** Downloads the files that close a month. */
  @Benchmark
  public void closing(Times times) throws Exception {
    times.rounds++;
    for (String file :
        List.of("reports", "taxes", "product-sales", "journal", "invoices", "payments")) {
      times.closing += download(file + ".csv", 1);
    }
  }

  private double download(String file, int fewestRows) throws Exception {
    Stopwatch watch = Stopwatch.start();
    String text = console.get(file + PERIOD);
    double millis = watch.millis();
    if (text.lines().count() <= fewestRows) {
      throw new IllegalStateException(file + " lacks rows");
    }
    return millis;
  }

  private double select(String sql) throws Exception {
    return Stopwatch.millisOf(
        () -> {
          var text = new StringBuilder();
          try (Statement statement = shop.plain().createStatement();
              ResultSet rows = statement.executeQuery(sql)) {
            int columns = rows.getMetaData().getColumnCount();
            while (rows.next()) {
              for (int i = 1; i <= columns; i++) {
                text.append(rows.getString(i)).append(i < columns ? "," : "\r\n");
              }
            }
          }
          shop.plain().rollback();
          return text.toString();
        });
  }
}
