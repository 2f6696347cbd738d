package io.orderingengine.benchmarks.largeshop;

import static io.orderingengine.benchmarks.largeshop.GeneratedShop.expect;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.Charges;
import io.orderingengine.report.PeriodTaxes;
import io.orderingengine.report.Reports;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;
import org.openjdk.jmh.annotations.Warmup;

/** Prints the latency of reports on a million orders. The comments' figures are for that size. */
@Fork(1)
@BenchmarkMode(Mode.SingleShotTime)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH sets the parameters
public class ReportBenchmark {
  /**
   * The script that generates one order every 31 seconds for a year. Each has two items with added
   * tax, every third order has two rates, and every other order is paid by card.
   *
   * <p>Three days after they are placed, 5% of the orders return one item, 2% are cancelled and
   * 0.3% are charged back. Two thirds of the charged-back orders are then paid from the user's
   * balance.
   *
   * <p>The data also has 200 pending refunds, 500 overdue unpaid orders, and 100,000 balance
   * entries for user 1. Of the 100,000 options, 60 have a stock shortage. Of the 100,000 failed
   * event deliveries, 1,000 are dead letters.
   */
  private static final String ROWS =
      """
      CREATE TABLE plan AS SELECT n + 1 AS id, n, $placed AS placed, $later AS later, MOD(n, 2) = 1 AS card,
        CASE WHEN MOD(n, 10) = 0 THEN 1 ELSE 2 + MOD(n, $buyers) END AS buyer,
        CASE WHEN MOD(n, 2000) = 999 THEN 'OVERDUE' WHEN MOD(n, 1000) = 51 THEN 'REVERSED' WHEN MOD(n, 500) = 71 THEN 'SETTLED'
          WHEN MOD(n, 100) BETWEEN 1 AND 5 THEN 'REFUNDED' WHEN MOD(n, 100) IN (7, 8) THEN 'CANCELLED' ELSE 'PAID' END AS state FROM numbers;
      INSERT INTO ordering_user (id, name, created_at, modified_at) SELECT id, 'Ada', placed, placed FROM plan WHERE n < 100005;
      INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) SELECT id, id, 0, placed, placed FROM plan WHERE n < 100005;
      INSERT INTO ordering_product (id, brand, name, created_at, modified_at) SELECT id, 'Acme', 'Mug', placed, placed FROM plan WHERE n = 0;
      INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, shortage, counted_at, created_at, modified_at)
      SELECT id, 1, 'red', 1000, 0, TRUE, CASE WHEN MOD(n, 1667) = 0 THEN 2 END, placed, placed, placed FROM plan WHERE n < 100000;
      INSERT INTO ordering_order (id, user_id, coupon_id, order_date, status, is_expired, expires_at, total_amount, discount_amount, payment_amount,
        outside_amount, settled_amount, version, created_at, modified_at)
      SELECT id, buyer, 0, placed, CASE state WHEN 'OVERDUE' THEN 'PLACED' WHEN 'CANCELLED' THEN state ELSE 'PAID' END, FALSE,
        CASE WHEN card THEN placed END, 1000, 0, 1000,
        CASE WHEN state IN ('REVERSED', 'SETTLED') THEN 0 END, CASE state WHEN 'SETTLED' THEN 1000 END, 3, placed,
        CASE WHEN state IN ('PAID', 'OVERDUE') THEN placed ELSE later END FROM plan;
      INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, charge, refunded, created_at, modified_at)
      SELECT 2 * id + k, id, 1 + MOD(n + k, 1000), 560 - 320 * k, 1, 0, 140 - 80 * k, CASE state WHEN 'REFUNDED' THEN k ELSE 0 END, placed, placed
      FROM plan, (SELECT 0 AS k UNION ALL SELECT 1) AS items ORDER BY id, k;
      INSERT INTO ordering_order_tax (id, order_id, percent_micros, is_default, is_included, rounding, gross_amount, tax_amount, created_at)
      SELECT 2 * id + k, id, 25000000 - 100000 * k, k = 0, FALSE, 'HALF_UP', CASE MOD(n, 3) WHEN 0 THEN 700 - 400 * k ELSE 1000 END,
        CASE MOD(n, 3) WHEN 0 THEN 140 - 80 * k ELSE 200 END, placed
      FROM plan, (SELECT 0 AS k UNION ALL SELECT 1) AS rates WHERE k = 0 OR MOD(n, 3) = 0 ORDER BY id, k;
      INSERT INTO ordering_order_item_tax (id, order_id, order_item_id, percent_micros, created_at)
      SELECT id, id, 2 * id + 1, 24900000, placed FROM plan WHERE MOD(n, 3) = 0;
      INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, reference, created_at, modified_at)
      SELECT id, id, CASE state WHEN 'OVERDUE' THEN 'PENDING' WHEN 'REFUNDED' THEN 'PARTLY_REFUNDED' WHEN 'CANCELLED' THEN 'REFUNDED' ELSE 'PAID' END,
        1000, CASE WHEN state <> 'OVERDUE' THEN placed END, CASE WHEN card AND state <> 'OVERDUE' THEN CONCAT('pi_', id) END, placed,
        CASE WHEN state IN ('REFUNDED', 'CANCELLED') THEN later ELSE placed END FROM plan;
      INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at)
      SELECT id, id, CONCAT('pi_', id), 1000, FALSE, placed, placed FROM plan WHERE card AND state <> 'OVERDUE';
      INSERT INTO ordering_refund (id, order_id, amount, units, created_at) SELECT 1000000 + id, id, 300, 1, later FROM plan WHERE state = 'REFUNDED';
      INSERT INTO ordering_refund_item (id, order_id, refund_id, order_item_id, quantity, price, discount_share, charge, withheld, created_at)
      SELECT id, id, 1000000 + id, 2 * id + 1, 1, 240, 0, 60, 0, later FROM plan WHERE state = 'REFUNDED';
      INSERT INTO ordering_repayment (id, order_id, reason, cause, reference, amount, kind, movement, done_at, created_at, modified_at)
      SELECT 2000000 + id, id, CASE state WHEN 'REFUNDED' THEN 'REFUND' WHEN 'CANCELLED' THEN 'CANCELLATION' ELSE 'RETURNED_ELSEWHERE' END,
        CONCAT('', id), CONCAT('pi_', id), CASE state WHEN 'REFUNDED' THEN 300 ELSE 1000 END,
        CASE WHEN state IN ('REVERSED', 'SETTLED') THEN 'REVERSAL' WHEN MOD(n, 5000) <> 1 THEN 'REFUND' END,
        CASE WHEN MOD(n, 5000) <> 1 THEN CONCAT('re_', id) END, CASE WHEN MOD(n, 5000) <> 1 THEN later END, later, later
      FROM plan WHERE card AND state NOT IN ('PAID', 'OVERDUE');
      INSERT INTO ordering_balance_history (id, balance_id, order_id, amount, transaction_type, created_at)
      SELECT 3000000 + id, buyer, id, -1000, 'USE', CASE WHEN card THEN later ELSE placed END FROM plan WHERE NOT card OR state = 'SETTLED';
      INSERT INTO ordering_event_delay (id, subject_id, event_id, failures, reason, retry_at, created_at)
      SELECT id, id, id, 3, 'closed', CASE WHEN MOD(n, 100) > 0 THEN later END, placed FROM plan WHERE n < 100000;
      """;

  /**
   * The script that generates a year of balance entries, ten for each user: two top-ups, a store
   * credit, a refund, five payments and a withdrawal. Each user ends with 900.
   */
  private static final String BALANCE_ROWS =
      """
      CREATE TABLE plan AS SELECT n + 1 AS id, (n - MOD(n, 10)) / 10 + 1 AS owner, MOD(n, 10) AS step,
        $made AS made FROM numbers;
      INSERT INTO ordering_user (id, name, created_at, modified_at) SELECT owner, 'Ada', made, made FROM plan WHERE step = 0;
      INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) SELECT owner, owner, 900, made, made FROM plan WHERE step = 0;
      INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at)
      SELECT id, owner, CASE WHEN step < 4 THEN 600 ELSE -250 END,
        CASE WHEN step < 3 THEN 'TOP_UP' WHEN step = 3 THEN 'REFUND' WHEN step < 9 THEN 'USE' ELSE 'WITHDRAWAL' END, made FROM plan;
      INSERT INTO ordering_order (id, user_id, coupon_id, order_date, status, is_expired, total_amount, discount_amount, payment_amount, version, created_at, modified_at)
      SELECT 1, 1, 0, made, 'PAID', FALSE, 1000, 0, 1000, 1, made, made FROM plan WHERE id = 1;
      INSERT INTO ordering_store_credit (id, order_id, balance_history_id, repayment_id, amount, created_at)
      SELECT id, 1, id, id, 600, made FROM plan WHERE step = 2;
      """;

  private static final LocalDate FIRST = LocalDate.of(2026, 1, 1);
  private static final ZoneId ZONE = ZoneId.of("Asia/Seoul");
  private static final QueryTimer PAGES = new QueryTimer(30, 9);
  private static final QueryTimer TOTALS = new QueryTimer(2, 5);

  @Param({"postgresql", "mysql"})
  public String store;

  /** The number of orders, or of balance entries; a multiple of 10,000. */
  @Param("1000000")
  public int size;

  @Benchmark
  public void reports() throws IOException, SQLException {
    GeneratedShop shop = GeneratedShop.open(store, size);
    int seconds = 31_000_000 / size;
    shop.fill(
        ROWS.replace("$placed", shop.time(FIRST, seconds))
            .replace("$buyers", String.valueOf(Math.min(100_003, size - 1)))
            .replace("$later", shop.time(FIRST.plusDays(3), seconds)));

    try (OrderingEngine engine = open(shop)) {
      measureLists(engine);
      measureTotals(engine.reports());
      measureSales(engine.reports(), "without the items' tax");
      shop.fill("UPDATE ordering_order_item SET checkout_tax = charge");
      measureSales(engine.reports(), "with the items' tax");
    }
  }

  @Benchmark
  public void balances() throws IOException, SQLException {
    GeneratedShop shop = GeneratedShop.open(store, size);
    shop.fill(BALANCE_ROWS.replace("$made", shop.time(FIRST, 31_000_000 / size)));
    try (OrderingEngine engine = open(shop)) {
      timeBalances(engine.reports(), size / 10);
    }
  }

  private static OrderingEngine open(GeneratedShop shop) {
    System.out.printf("%nmedian and longest time, in ms%n");
    return shop.engineAt(FIRST.plusYears(1).atStartOfDay(ZONE).toInstant());
  }

  private static void timeBalances(Reports reports, long users) {
    BiFunction<LocalDate, Integer, BalanceTotals> report =
        (first, days) -> reports.balances(first, first.plusDays(days - 1L), ZONE).total();
    BalanceTotals year = report.apply(FIRST, 365);
    expect(Money.of(900 * users), year.closing());
    expect(Money.of(600 * users), year.storeCredit());
    TOTALS.time("balances of the last day", () -> report.apply(FIRST.plusDays(364), 1).closing());
    TOTALS.time(
        "balances of the last month", () -> report.apply(FIRST.withMonth(12), 31).closing());
    TOTALS.time("balances of the first month", () -> report.apply(FIRST, 31).closing());
    TOTALS.time("balances of the year", () -> report.apply(FIRST, 365).closing());
  }

  private static void measureSales(Reports reports, String rows) {
    LocalDate july = FIRST.withMonth(7);
    LocalDate end = july.plusDays(30);
    for (int round = 0; round < 2; round++) {
      TOTALS.time("taxes of a month", () -> sum(reports.taxes(july, end, ZONE), TaxTotals::tax));
      TOTALS.time("products, " + rows, () -> reports.salesByProduct(july, end, ZONE).total().tax());
    }
    expect(
        sum(reports.taxes(july, end, ZONE), TaxTotals::tax),
        reports.salesByProduct(july, end, ZONE).total().tax().amount());
    new QueryTimer(0, 1)
        .time("invoices of a month", () -> reports.invoices(july, end, ZONE).count());
  }

  private void measureLists(OrderingEngine engine) {
    Reports reports = engine.reports();
    PAGES.pages("stuck refunds", reports::stuckRefunds);
    PAGES.pages("reversed orders", reports::reversedOrders);
    OrderQuery reversed = OrderQuery.all().inState(OrderState.PAYMENT_REVERSED);
    PAGES.pages("PAYMENT_REVERSED", page -> engine.orders().page(reversed, page));
    PAGES.pages("overdue orders", reports::overdueOrders);
    PAGES.pages("shortages", reports::shortages);
    PAGES.pages("dead letters", reports::deadLetters);
    PAGES.time("open work", reports::openWork);
    PAGES.time("history", () -> engine.orders().history(OrderId.of(scaled(500_000) + 2)).size());
    UserId user = UserId.of(1);
    PAGES.pages("statement", page -> engine.balances().statement(user, page));
    PageRequest deep = PageRequest.newestFirst(PageRequest.MAX_SIZE);
    for (int page = 0; page < scaled(100) - 1; page++) {
      deep = engine.balances().statement(user, deep).next().orElseThrow();
    }
    var last = new PageRequest(50, true, deep.after(), deep.runningTotal(), deep.totalStamp());
    PAGES.time(
        "statement after 99,000 entries",
        () -> engine.balances().statement(user, last).items().size());

    expect(scaled(1_000), (long) engine.orders().count(reversed, 10_000));
  }

  private void measureTotals(Reports reports) {
    LocalDate july = FIRST.withMonth(7);
    TOTALS.time("totals of a day", () -> reports.totals(july, july, ZONE).total().orders());
    LocalDate end = july.plusDays(30);
    for (int round = 0; round < 3; round++) {
      TOTALS.time("totals of a month", () -> reports.totals(july, end, ZONE).total().orders());
      TOTALS.time("taxes of a month", () -> sum(reports.taxes(july, end, ZONE), TaxTotals::tax));
      TOTALS.time("charges of a month", () -> charges(reports, july, end));
    }
    expect(
        new Charges(
            Money.of(scaled(999_500 * 200L)),
            Money.of(scaled(20_000 * 200L + 50_000 * 60L)),
            Money.of(scaled(1_000 * 1_000L))),
        charges(reports, FIRST, FIRST.plusDays(365)));
    long revenue = scaled((999_500 - 20_000 - 1_000) * 1_000L - 50_000 * 300L);
    PeriodTaxes taxes = reports.taxes(FIRST, FIRST.plusDays(365), ZONE);
    expect(
        List.of("24.9", "25"),
        taxes.total().stream().map(row -> String.valueOf(row.percent())).toList());
    expect(revenue, sum(taxes, TaxTotals::gross));
    expect(revenue / 5, sum(taxes, TaxTotals::tax));
    new QueryTimer(0, 1)
        .time(
            "totals of the year",
            () -> {
              Totals year = reports.totals(FIRST, FIRST.plusDays(365), ZONE).total();
              expect(Money.of(revenue), year.revenue().total());
              return year.orders();
            });
  }

  private long scaled(long perMillionOrders) {
    return perMillionOrders * size / 1_000_000;
  }

  private static long sum(PeriodTaxes taxes, Function<TaxTotals, Money> column) {
    return taxes.total().stream().map(column).mapToLong(Money::amount).sum();
  }

  private static Charges charges(Reports reports, LocalDate first, LocalDate last) {
    return reports.charges(first, last, ZONE).values().stream().reduce(Charges.ZERO, Charges::plus);
  }
}
