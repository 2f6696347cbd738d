package io.orderingengine.jdbi.multiprocess;

import static io.orderingengine.jdbi.multiprocess.ReplacementRaceMain.ACCEPTED;
import static io.orderingengine.jdbi.multiprocess.ReplacementRaceMain.BY_CARD;
import static io.orderingengine.jdbi.multiprocess.ReplacementRaceMain.POINTS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderReplacementRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/**
 * Races a replacement against a second process that records the old order's payment, expires it, or
 * replaces it too. The old order holds the last unit, the last code and all of its user's points.
 */
@Tag("everything")
class ReplacementRacesTest {
  /** The first two rounds of each race run its calls in turn, so that both results always occur. */
  private static final int ROUNDS = Boolean.getBoolean("tests.full") ? 100 : 6;

  private static final long DISCOUNT = 100;

  private final Map<String, Integer> results = new TreeMap<>();
  private OrderingEngine engine;
  private StoreQueries rows;
  private Process rival;

  /** An unpaid order, and the ids of what it holds. */
  private record Sale(long order, long user, long mug, long code) {
    Checkout cart() {
      return ReplacementRaceMain.cart(user, mug, code);
    }
  }

  private record Result(String own, String rival) {}

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL})
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void everyRaceLeavesOneLiveOrder(DatabaseKind kind) throws IOException {
    try (TestDatabase tables = kind.take()) {
      rival =
          ChildJvm.of(ReplacementRaceMain.class, kind.url(), tables.prefix())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try (OrderingStore reader = tables.open();
          OrderingEngine first =
              OrderingEngine.builder().manualMaintenance().store(tables.open()).build()) {
        engine = first;
        rows = reader.queries();
        assertThat(readLine()).isEqualTo(ReplacementRaceMain.READY);
        for (int round = 0; round < ROUNDS; round++) {
          raceWithWebhook(round);
          raceWithExpiry(round);
          raceWithSecondTab(round);
        }
        System.out.println("replacement races on " + kind + ": " + results);
        assertThat(results).hasSize(6);
        assertThat(engine.audit().drifts()).isEmpty();
      } finally {
        rival.destroyForcibly().onExit().join();
      }
    }
  }

  private void raceWithWebhook(int round) throws IOException {
    Sale sale = place(Duration.ofDays(1));
    Result result = race(sale, "pay", round);
    send("pay", sale); // the provider repeats its webhook
    assertThat(List.of(result.rival(), readLine())).containsOnly(ACCEPTED);

    assertThat(result.own()).isIn(ACCEPTED, "NOT_REPLACEABLE");
    boolean isReplaced = result.own().equals(ACCEPTED);
    assertRows(sale, isReplaced ? OrderStatus.PLACED : OrderStatus.PAID, isReplaced);
    assertThat(all(Table.REPAYMENTS))
        .filteredOn(refund -> refund.orderId() == sale.order())
        .extracting(RepaymentRow::amount)
        .isEqualTo(isReplaced ? List.of(BY_CARD) : List.of());
  }

  private void raceWithExpiry(int round) throws IOException {
    Sale sale = place(Duration.ofMinutes(30));
    Result result = race(sale, "expire", round);
    assertThat(result).isIn(new Result(ACCEPTED, "expired 0"), new Result(ACCEPTED, "expired 1"));
    assertRows(sale, OrderStatus.PLACED, result.rival().equals("expired 0"));
  }

  private void raceWithSecondTab(int round) throws IOException {
    Sale sale = place(Duration.ofDays(1));
    Result result = race(sale, "replace", round);
    assertThat(List.of(result.own(), result.rival()))
        .containsExactlyInAnyOrder(ACCEPTED, "ALREADY_REPLACED");
    long successor = assertRows(sale, OrderStatus.PLACED, /* isReplaced= */ true);

    // If the rival has won, the successor was created an hour ahead of this clock.
    engine.orders().place(sale.cart().replacing(OrderId.of(successor))).orElseThrow();
    var again = new Sale(successor, sale.user(), sale.mug(), sale.code());
    assertRows(again, OrderStatus.PLACED, /* isReplaced= */ true);
  }

  /**
   * Runs both calls. A varying number of reads delays this process, so that each race has its own
   * timing.
   */
  private Result race(Sale sale, String command, int round) throws IOException {
    String own = round == 0 ? replace(sale) : null;
    send(command, sale);
    String other = round == 1 ? readLine() : null;
    for (int reads = round % 6 * 2 - 4; reads > 0; reads--) {
      assertThat(rows.find(Table.ORDERS, sale.order())).isNotNull();
    }
    var result = new Result(own == null ? replace(sale) : own, other == null ? readLine() : other);
    results.merge(command + ": " + result.own() + "/" + result.rival(), 1, Integer::sum);
    return result;
  }

  private String replace(Sale sale) {
    Checkout cart = sale.cart().replacing(OrderId.of(sale.order()));
    return ReplacementRaceMain.result(engine.orders().place(cart, "first-tab"));
  }

  private void send(String command, Sale sale) throws IOException {
    Writer input = rival.outputWriter(UTF_8);
    input.write(
        "%s %s %s %s %s\n".formatted(command, sale.order(), sale.user(), sale.mug(), sale.code()));
    input.flush();
  }

  private String readLine() throws IOException {
    return rival.inputReader(UTF_8).readLine();
  }

  private Sale place(Duration payWithin) {
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(POINTS));
    NewProduct mugs = NewProduct.named("Mug", Money.of(BY_CARD + POINTS + DISCOUNT), 1);
    long user = engine.users().register(ada).orElseThrow().id().value();
    long mug = engine.catalog().add(mugs).orElseThrow().onlyOption().id().value();
    long code =
        engine.coupons().create(NewCoupon.of(Money.of(DISCOUNT), 1)).orElseThrow().id().value();
    Checkout cart = ReplacementRaceMain.cart(user, mug, code).payWithin(payWithin);
    return new Sale(engine.orders().place(cart).orElseThrow().id().value(), user, mug, code);
  }

  /** Asserts that one live order holds the unit, the code and the points, and returns its id. */
  private long assertRows(Sale sale, OrderStatus status, boolean isReplaced) {
    List<OrderRow> live =
        all(Table.ORDERS).stream()
            .filter(
                order -> order.userId() == sale.user() && order.status() != OrderStatus.CANCELLED)
            .toList();
    assertThat(live).extracting(OrderRow::status).containsExactly(status);
    OrderRow order = live.get(0);
    assertThat(order.discountAmount()).isEqualTo(DISCOUNT);
    assertThat(all(Table.ORDER_REPLACEMENTS))
        .filteredOn(link -> link.replacedOrderId() == sale.order())
        .extracting(OrderReplacementRow::orderId)
        .isEqualTo(isReplaced ? List.of(order.id()) : List.of());
    assertThat(rows.find(Table.PRODUCT_OPTIONS, sale.mug()).stock()).isZero();
    assertThat(all(Table.BALANCES))
        .filteredOn(balance -> balance.userId() == sale.user())
        .extracting(BalanceRow::balance)
        .containsExactly(0L);
    assertThat(all(Table.ISSUED_COUPONS))
        .filteredOn(
            issued ->
                issued.couponId() == sale.code() && issued.status() == IssuedCouponStatus.USED)
        .extracting(IssuedCouponRow::id)
        .containsExactly(order.issuedCouponId());
    return order.id();
  }

  private <R extends Row> List<R> all(Table<R> table) {
    return rows.chunk(table, 0, 10_000);
  }
}
