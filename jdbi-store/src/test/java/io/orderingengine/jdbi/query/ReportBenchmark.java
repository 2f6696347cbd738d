package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.OlderSchemaFixture;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.Charges;
import io.orderingengine.report.PeriodTaxes;
import io.orderingengine.report.Reports;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;

/** Prints the latency of reports on a million orders. See benchmarks/README.md for the command. */
@EnabledIfSystemProperty(named = "query.benchmark", matches = "true")
@Isolated
class ReportBenchmark {
  /** A multiple of 10,000. The comments' figures are for a million. */
  private static final int ORDERS = Integer.getInteger("report.orders", 1_000_000);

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
      CREATE TABLE plan AS SELECT n + 1 AS id, n / 10 + 1 AS owner, MOD(n, 10) AS step,
        TIMESTAMPTZ '2026-01-01 00:00:00+00' + $seconds * n * INTERVAL '1 second' AS made FROM numbers;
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

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void measureReports(DatabaseKind kind) {
    try (var pool = new HikariDataSource()) {
      pool.setDataSource(filled(kind));
      Clock clock = Clock.fixed(FIRST.plusYears(1).atStartOfDay(ZONE).toInstant(), ZoneOffset.UTC);
      try (var engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(JdbiStore.of(pool).build())
              .clock(clock)
              .build()) {
        System.out.printf("%s: median and longest time, in ms%n", kind);
        measureLists(engine);
        measureTotals(engine.reports());
        measureSales(engine.reports(), "without the items' tax");
        TestSql.execute(pool, "UPDATE ordering_order_item SET checkout_tax = charge");
        TestSql.execute(pool, analyze(kind) + "ordering_order_item");
        measureSales(engine.reports(), "with the items' tax");
      }
    }
  }

  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void measureBalances(DatabaseKind kind) {
    for (String size : System.getProperty("report.entries", "100000,1000000").split(",", -1)) {
      int entries = Integer.parseInt(size);
      try (var pool = TestDatabase.pool(withBalances(kind, entries));
          var engine =
              OrderingEngine.builder()
                  .manualMaintenance()
                  .store(JdbiStore.of(pool).build())
                  .build()) {
        System.out.printf("%s, %s entries: median and longest time, in ms%n", kind, entries);
        timeBalances(engine.reports(), entries / 10);
      }
    }
  }

  private static DataSource withBalances(DatabaseKind kind, int entries) {
    DataSource database = kind.newDatabase();
    Schema.in(database).migrate();
    OlderSchemaFixture.createNumbers(database, entries);
    SqlDump.load(database, BALANCE_ROWS.replace("$seconds", String.valueOf(31.5e6 / entries)));
    TestSql.execute(database, "VACUUM ANALYZE");
    return database;
  }

  private static void timeBalances(Reports reports, long users) {
    BiFunction<LocalDate, Integer, BalanceTotals> report =
        (first, days) -> reports.balances(first, first.plusDays(days - 1L), ZONE).total();
    BalanceTotals year = report.apply(FIRST, 365);
    assertThat(year.closing()).isEqualTo(Money.of(900 * users));
    assertThat(year.storeCredit()).isEqualTo(Money.of(600 * users));
    TOTALS.time("balances of the last day", () -> report.apply(FIRST.plusDays(364), 1).closing());
    TOTALS.time(
        "balances of the last month", () -> report.apply(FIRST.withMonth(12), 31).closing());
    TOTALS.time("balances of the first month", () -> report.apply(FIRST, 31).closing());
    TOTALS.time("balances of the year", () -> report.apply(FIRST, 365).closing());
  }

  private static DataSource filled(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    boolean isPostgreSql = kind == DatabaseKind.POSTGRESQL;
    String time =
        isPostgreSql
            ? "TIMESTAMPTZ '%s 00:00:00+00' + %s * n * INTERVAL '1 second'"
            : "TIMESTAMP '%s 00:00:00' + INTERVAL %s * n SECOND";
    int seconds = 31_000_000 / ORDERS;
    Schema.in(database).migrate();
    OlderSchemaFixture.createNumbers(database, ORDERS);
    SqlDump.load(
        database,
        ROWS.replace("$placed", time.formatted(FIRST, seconds))
            .replace("$buyers", String.valueOf(Math.min(100_003, ORDERS - 1)))
            .replace("$later", time.formatted(FIRST.plusDays(3), seconds)));
    String tables =
        Table.ALL.stream()
            .map(table -> "ordering_" + table.name())
            .collect(Collectors.joining(", "));
    TestSql.execute(database, analyze(kind) + tables);
    return database;
  }

  private static String analyze(DatabaseKind kind) {
    return kind == DatabaseKind.POSTGRESQL ? "VACUUM ANALYZE " : "ANALYZE TABLE ";
  }

  private static void measureSales(Reports reports, String rows) {
    LocalDate july = FIRST.withMonth(7);
    LocalDate end = july.plusDays(30);
    for (int round = 0; round < 2; round++) {
      TOTALS.time("taxes of a month", () -> sum(reports.taxes(july, end, ZONE), TaxTotals::tax));
      TOTALS.time("products, " + rows, () -> reports.salesByProduct(july, end, ZONE).total().tax());
    }
    assertThat(reports.salesByProduct(july, end, ZONE).total().tax().amount())
        .isEqualTo(sum(reports.taxes(july, end, ZONE), TaxTotals::tax));
    new QueryTimer(0, 1)
        .time("invoices of a month", () -> reports.invoices(july, end, ZONE).count());
  }

  private static void measureLists(OrderingEngine engine) {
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

    assertThat(engine.orders().count(reversed, 10_000)).isEqualTo(scaled(1_000));
  }

  private static void measureTotals(Reports reports) {
    LocalDate july = FIRST.withMonth(7);
    TOTALS.time("totals of a day", () -> reports.totals(july, july, ZONE).total().orders());
    LocalDate end = july.plusDays(30);
    for (int round = 0; round < 3; round++) {
      TOTALS.time("totals of a month", () -> reports.totals(july, end, ZONE).total().orders());
      TOTALS.time("taxes of a month", () -> sum(reports.taxes(july, end, ZONE), TaxTotals::tax));
      TOTALS.time("charges of a month", () -> charges(reports, july, end));
    }
    assertThat(charges(reports, FIRST, FIRST.plusDays(365)))
        .isEqualTo(
            new Charges(
                Money.of(scaled(999_500 * 200L)),
                Money.of(scaled(20_000 * 200L + 50_000 * 60L)),
                Money.of(scaled(1_000 * 1_000L))));
    long revenue = scaled((999_500 - 20_000 - 1_000) * 1_000L - 50_000 * 300L);
    PeriodTaxes taxes = reports.taxes(FIRST, FIRST.plusDays(365), ZONE);
    assertThat(taxes.total())
        .extracting(row -> String.valueOf(row.percent()))
        .containsExactly("24.9", "25");
    assertThat(sum(taxes, TaxTotals::gross)).isEqualTo(revenue);
    assertThat(sum(taxes, TaxTotals::tax)).isEqualTo(revenue / 5);
    new QueryTimer(0, 1)
        .time(
            "totals of the year",
            () -> {
              Totals year = reports.totals(FIRST, FIRST.plusDays(365), ZONE).total();
              assertThat(year.revenue().total()).isEqualTo(Money.of(revenue));
              return year.orders();
            });
  }

  private static long scaled(long perMillionOrders) {
    return perMillionOrders * ORDERS / 1_000_000;
  }

  private static long sum(PeriodTaxes taxes, Function<TaxTotals, Money> column) {
    return taxes.total().stream().map(column).mapToLong(Money::amount).sum();
  }

  private static Charges charges(Reports reports, LocalDate first, LocalDate last) {
    return reports.charges(first, last, ZONE).values().stream().reduce(Charges.ZERO, Charges::plus);
  }
}
