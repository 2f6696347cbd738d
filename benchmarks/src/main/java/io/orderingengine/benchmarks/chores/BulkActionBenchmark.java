package io.orderingengine.benchmarks.chores;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.TaxRates;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Prints the time of the console's bulk actions and of the pages around them, on PostgreSQL. Each
 * method has its own tables.
 */
@Fork(1)
@BenchmarkMode(Mode.SingleShotTime)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class BulkActionBenchmark {

  /**
   * SQL that inserts unrelated shipped orders. Half are older than the orders to cancel, and half
   * are newer. Their ids are far above the ids that the engine assigns.
   */
  private static final String OTHERS =
      """
      CREATE TEMPORARY TABLE plan AS SELECT 1000000000000 + n AS id, n,
        (now() AT TIME ZONE 'UTC') + (n - $count / 2) * INTERVAL '1 second' AS placed FROM generate_series(1, $count) n;
      INSERT INTO ordering_order (id, user_id, order_date, status, shipped_at, total_amount, discount_amount, payment_amount, version, created_at, modified_at)
      SELECT id, $user, placed, 'PAID', placed, 1000, 0, 1000, 2, placed, placed FROM plan;
      INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, created_at, modified_at)
      SELECT id, id, $option, 1000, 1, 0, 0, placed, placed FROM plan;
      INSERT INTO ordering_payment (id, order_id, status, amount, created_at, modified_at) SELECT id, id, 'PAID', 1000, placed, placed FROM plan;
      """;

  /** The orders of an action. Fifty times as many other orders surround those to cancel. */
  @Param("20000")
  public int orders;

  private ChoreShop shop;
  private OrderingEngine engine;
  private ConsoleClient console;
  private UserId customer;

  @Setup
  public void open() throws IOException, SQLException {
    shop = ChoreShop.open("postgresql");
    engine = shop.engine();
    console = new ConsoleClient(engine);
    customer = shop.addCustomer("Ada");
  }

  @Benchmark
  public void cancelOrdersOfOneCoupon() throws Exception {
    ProductOptionId mug = shop.addOptions(1).get(0);
    CouponId coupon =
        engine.coupons().create(NewCoupon.of(Money.of(100), orders)).orElseThrow().id();
    List<Order> sold =
        ChoreShop.inParallel(
            orders,
            i ->
                engine
                    .orders()
                    .checkout(Checkout.by(shop.addCustomer("Bob")).item(mug, 1).claimCoupon(coupon))
                    .orElseThrow());
    try (Statement sql = shop.plain().createStatement()) {
      sql.execute(
          OTHERS
              .replace("$user", "" + customer)
              .replace("$option", "" + mug)
              .replace("$count", "" + 50 * orders));
    }
    shop.analyze();

    timePage("find?of=order&q=" + sold.get(0).id(), "Bob");
    timePage("find?of=customer&q=" + customer, "Ada");
    timeAction("act?do=cancel-orders&coupon=" + coupon, OrderState.CANCELLED);
  }

  @Benchmark
  public void refundOneOption() throws Exception {
    ProductOptionId lp = shop.addOptions(1).get(0);
    Checkout cart =
        Checkout.by(customer).item(lp, 1).addFee(Money.of(490)).tax(TaxRates.percentIncluded(19));
    var unused = ChoreShop.inParallel(orders, i -> shop.buyByCard(cart));

    timeAction("act?do=refund-units&option=" + lp, OrderState.REFUNDED);
  }

  /** Times the first page of the orders to ship, behind a quarter as many pre-orders. */
  @Benchmark
  public void listBehindWaitingOrders() throws Exception {
    List<ProductOptionId> options = shop.addOptions(3);
    int waiting = orders / 4;
    options
        .subList(0, 2)
        .forEach(id -> engine.catalog().setStockLevel(id, 0, waiting, null).orElseThrow());
    Checkout preOrder = Checkout.by(customer).item(options.get(0), 1).item(options.get(1), 1);
    var unused = ChoreShop.inParallel(waiting, i -> shop.buyByCard(preOrder));
    Checkout ready = Checkout.by(customer).item(options.get(2), 1);
    unused = ChoreShop.inParallel(60, i -> shop.buyByCard(ready));

    timePage("orders?state=AWAITING_SHIPMENT", "Orders to ship: 60<");
  }

  private void timeAction(String review, OrderState result) throws Exception {
    Stopwatch watch = Stopwatch.start();
    String page = console.get(review);
    double shown = watch.millis();
    do {
      page = console.submit(page, Map.of());
    } while (page.contains("Continue with"));
    System.out.printf("%nreview: %.0f ms, action: %.0f ms", shown, watch.millis() - shown);

    int changed = engine.orders().count(OrderQuery.all().inState(result), 2 * orders);
    if (changed != orders) {
      throw new IllegalStateException(changed + " orders are " + result + ": " + page);
    }
  }

  private void timePage(String address, String expected) throws Exception {
    double[] millis = new double[300];
    for (int i = 0; i < millis.length; i++) {
      Stopwatch watch = Stopwatch.start();
      String page = console.get(address);
      millis[i] = watch.millis();
      if (i >= 200 && !page.contains(expected)) {
        throw new IllegalStateException(address + " lacks " + expected + ": " + page);
      }
    }
    Arrays.sort(millis, 200, 300);
    System.out.printf("%n%s: median %.0f ms after 200 requests", address, millis[250]);
  }
}
