package io.orderingengine.jdbi.multiprocess;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/**
 * Races {@code applyCoupon} against a second process that pays the order, expires it, or applies
 * the same coupon to another order.
 */
@Tag("everything")
class CouponRacesTest {
  private static final int ROUNDS = 16;
  private static final long PRICE = 1_000;
  private static final long POINTS = 200;
  private static final long BALANCE = 1_000_000;

  private final Map<String, Integer> results = new TreeMap<>();
  private OrderingEngine engine;
  private StoreQueries rows;
  private Process rival;
  private UserId ada;
  private ProductOptionId mug;

  /**
   * The result of a race: whether this process applied the coupon, and whether the rival's command
   * took effect.
   */
  private record Result(boolean isApplied, boolean hasRivalWon) {}

  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void concurrentCommandsAreSerializable(DatabaseKind kind) throws IOException {
    String prefix = kind.newPrefix();
    try (HikariDataSource pool = TestDatabase.pool(DatabaseKind.at(kind.url()))) {
      Schema.in(pool).tablePrefix(prefix).migrate();
      OrderingStore store = JdbiStore.of(pool).tablePrefix(prefix).build();
      rival =
          ChildJvm.of(CouponRaceMain.class, kind.url(), prefix)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try (OrderingEngine first =
          OrderingEngine.builder().manualMaintenance().store(store).build()) {
        engine = first;
        rows = store.queries();
        runRaces();
      } finally {
        rival.destroyForcibly();
      }
    }
  }

  private void runRaces() throws IOException {
    ada =
        engine
            .users()
            .register(NewUser.named("Ada").openingBalance(Money.of(BALANCE)))
            .orElseThrow()
            .id();
    mug =
        engine
            .catalog()
            .add(NewProduct.named("Mug", Money.of(PRICE), 1_000))
            .orElseThrow()
            .options()
            .get(0)
            .id();
    assertThat(readLine()).isEqualTo(CouponRaceMain.READY);
    for (int round = 0; round < ROUNDS; round++) {
      raceWithPayment();
      raceWithExpiry();
      raceWithAnotherOrder();
    }
    System.out.println("coupon races: " + results);
    assertThat(engine.balances().find(ada).orElseThrow().amount())
        .isEqualTo(Money.of(BALANCE - 3 * ROUNDS * POINTS));
    assertThat(engine.audit().drifts()).isEmpty();
  }

  private void raceWithPayment() throws IOException {
    OrderId order = place(Duration.ofDays(1));
    IssuedCouponId coupon = issue(100);

    Result result = race(order, coupon, "pay", order.value(), PRICE - POINTS);

    assertThat(result.hasRivalWon()).isTrue();
    assertOrder(
        order, OrderStatus.PAID, result.isApplied() ? coupon : null, result.isApplied() ? 100 : 0);
    assertThat(isUsed(coupon)).isEqualTo(result.isApplied());
    assertThat(engine.payments().pendingRefunds(order))
        .extracting(PendingRefund::amount)
        .isEqualTo(result.isApplied() ? List.of(Money.of(100)) : List.of());
  }

  private void raceWithExpiry() throws IOException {
    OrderId order = place(Duration.ofMinutes(30));
    IssuedCouponId old = issue(50);
    IssuedCouponId coupon = issue(100);
    engine.orders().applyCoupon(order, old).orElseThrow();

    Result result = race(order, coupon, "expire", 0, 0);

    assertThat(result.hasRivalWon()).isTrue();
    assertOrder(
        order,
        OrderStatus.CANCELLED,
        result.isApplied() ? coupon : old,
        result.isApplied() ? 100 : 50);
    assertThat(List.of(isUsed(old), isUsed(coupon))).containsOnly(false);
  }

  private void raceWithAnotherOrder() throws IOException {
    OrderId order = place(Duration.ofDays(1));
    OrderId other = place(Duration.ofDays(1));
    IssuedCouponId coupon = issue(100);

    Result result = race(order, coupon, "apply", other.value(), coupon.value());

    assertThat(result.isApplied()).isNotEqualTo(result.hasRivalWon());
    assertOrder(result.isApplied() ? order : other, OrderStatus.PLACED, coupon, 100);
    assertOrder(result.isApplied() ? other : order, OrderStatus.PLACED, null, 0);
    assertThat(isUsed(coupon)).isTrue();
  }

  /**
   * Races {@code applyCoupon} against one command of the other process. A varying number of reads
   * delays {@code applyCoupon}, so that each race has a different timing.
   */
  private Result race(OrderId order, IssuedCouponId coupon, String command, long id, long argument)
      throws IOException {
    int races = results.values().stream().mapToInt(Integer::intValue).sum();
    Writer input = rival.outputWriter(StandardCharsets.UTF_8);
    input.write(command + " " + id + " " + argument + "\n");
    input.flush();
    for (int reads = races % 8 * 3; reads > 0; reads--) {
      assertThat(rows.find(Table.ORDERS, order.value())).isNotNull();
    }
    boolean isApplied = engine.orders().applyCoupon(order, coupon).isAccepted();
    results.merge(command + (isApplied ? " second" : " first"), 1, Integer::sum);
    String reply = readLine();
    assertThat(reply).isIn("true", "false");
    return new Result(isApplied, Boolean.parseBoolean(reply));
  }

  private String readLine() throws IOException {
    return rival.inputReader(StandardCharsets.UTF_8).readLine();
  }

  private OrderId place(Duration payWithin) {
    Checkout cart =
        Checkout.by(ada).item(mug, 1).fromBalance(Money.of(POINTS)).payWithin(payWithin);
    return engine.orders().place(cart).orElseThrow().id();
  }

  private IssuedCouponId issue(long discount) {
    CouponId coupon =
        engine.coupons().create(NewCoupon.of(Money.of(discount), 1)).orElseThrow().id();
    return engine.coupons().issue(coupon, ada).orElseThrow().id();
  }

  private boolean isUsed(IssuedCouponId coupon) {
    return Objects.requireNonNull(rows.find(Table.ISSUED_COUPONS, coupon.value())).status()
        == IssuedCouponStatus.USED;
  }

  private void assertOrder(OrderId id, OrderStatus status, IssuedCouponId coupon, long discount) {
    OrderRows stored = Objects.requireNonNull(rows.order(id.value()));
    assertThat(stored.order().status()).isEqualTo(status);
    assertThat(stored.order().issuedCouponId())
        .isEqualTo(coupon == null ? null : (Long) coupon.value());
    assertThat(List.of(stored.order().discountAmount(), stored.items().get(0).discountShare()))
        .containsOnly(discount);
    assertThat(List.of(stored.order().paymentAmount(), stored.payment().amount()))
        .containsOnly(PRICE - discount);
  }
}
