package io.orderingengine.benchmarks.chores;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxRates;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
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

/** Compares edits and carts with three coupons with a plain purchase of the same lines. */
@Fork(1)
@Warmup(iterations = 1, time = 25)
@Measurement(iterations = 3, time = 3)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class EditBenchmark {

  @Param({"4", "700"})
  public int lines;

  @Param({"postgresql", "mysql"})
  public String store;

  private ChoreShop shop;
  private OrderingEngine engine;
  private ConsoleClient console;
  private List<ProductOptionId> options;
  private List<CouponId> coupons;

  /** The total milliseconds of each call and page. Divide by {@code rounds}. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Times {
    public long rounds;
    public double quote;
    public double quoteWithCoupons;
    public double purchase;
    public double purchaseWithCoupons;
    public double quoteEdit;
    public double edit;
    public double editWithCoupons;
    public double details;
    public double detailsAfterEdit;
    public double page;
    public double pageAfterEdit;
    public double editForm;
    public double editReview;
    public double editSubmission;
  }

  @Setup
  public void open() throws IOException, SQLException {
    shop = ChoreShop.open(store);
    engine = shop.engine();
    console = new ConsoleClient(engine);
    options = shop.addOptions(lines + 1);
    coupons =
        IntStream.rangeClosed(1, 3)
            .mapToObj(level -> NewCoupon.percent(5, 10_000_000).stackLevel(level))
            .map(coupon -> engine.coupons().create(coupon).orElseThrow().id())
            .toList();
  }

  @TearDown
  public void audit() {
    shop.requireCleanAudit();
  }

  @Benchmark
  public void changes(Times times) throws Exception {
    times.rounds++;
    Orders orders = engine.orders();
    Checkout plain = cart();
    Checkout stacked =
        cart()
            .addClaimedCoupon(coupons.get(0))
            .addClaimedCoupon(coupons.get(1))
            .addClaimedCoupon(coupons.get(2));
    times.quote += Stopwatch.millisOf(() -> orders.quote(plain));
    times.quoteWithCoupons += Stopwatch.millisOf(() -> orders.quote(stacked));

    Stopwatch watch = Stopwatch.start();
    Order order = orders.checkout(plain, key()).orElseThrow();
    times.purchase += watch.millis();
    watch = Stopwatch.start();
    OrderId discounted = orders.checkout(stacked, key()).orElseThrow().id();
    times.purchaseWithCoupons += watch.millis();

    OrderId id = order.id();
    times.details += Stopwatch.millisOf(() -> orders.details(id).orElseThrow());
    times.page += Stopwatch.millisOf(() -> console.get("find?of=order&q=" + id));

    NewEdit swap =
        NewEdit.empty()
            .remove(options.get(0), 1)
            .add(options.get(lines), 2)
            .tax(TaxRates.percentIncluded(19))
            .fromBalance();
    times.quoteEdit += Stopwatch.millisOf(() -> orders.quoteEdit(id, swap).orElseThrow());
    times.edit += Stopwatch.millisOf(() -> orders.edit(id, swap, key()).orElseThrow());
    times.editWithCoupons +=
        Stopwatch.millisOf(() -> orders.edit(discounted, swap, key()).orElseThrow());
    times.detailsAfterEdit += Stopwatch.millisOf(() -> orders.details(discounted).orElseThrow());
    times.pageAfterEdit += Stopwatch.millisOf(() -> console.get("find?of=order&q=" + discounted));
    editInConsole(order, times);
  }

  private void editInConsole(Order order, Times times) throws Exception {
    Map<String, String> typed = Map.of("unshipped-" + order.items().get(1).id(), "1");

    Stopwatch watch = Stopwatch.start();
    String form = console.get("act?do=edit&id=" + order.id());
    times.editForm += watch.millis();
    watch = Stopwatch.start();
    String review = console.submit(form, typed);
    times.editReview += watch.millis();
    times.editSubmission += Stopwatch.millisOf(() -> console.submit(review, typed));

    if (engine.orders().details(order.id()).orElseThrow().edits().size() != 2) {
      throw new IllegalStateException("the console has not edited order " + order.id());
    }
  }

  private Checkout cart() {
    Checkout cart = Checkout.by(shop.addCustomer("Ada")).tax(TaxRates.percentIncluded(19));
    for (ProductOptionId option : options.subList(0, lines)) {
      cart = cart.item(option, 2);
    }
    return cart;
  }

  private static String key() {
    return UUID.randomUUID().toString();
  }
}
