package io.orderingengine.jdbi.joined;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Tests a hundred concurrent requests, each in a transaction that reads before it calls the engine.
 * The requests do not retry, and none may get an exception.
 */
@Tag("everything")
class TransactionalSaleTest {
  private static final int BUYERS = 100;
  private static final String ACCEPTED = "accepted";

  private TransactionalShopFixture shop;
  private List<UserId> users;

  private void open(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    users = ConcurrentCallers.run(BUYERS, i -> shop.user(100));
  }

  @AfterEach
  void close() {
    shop.close();
  }

  /** Runs all requests concurrently, and counts their outcomes by rejection type. */
  private Map<String, Long> race(IntFunction<Outcome<?>> request) {
    return ConcurrentCallers.run(BUYERS, i -> shop.inTransaction(() -> request.apply(i))).stream()
        .map(
            outcome ->
                outcome.fold(value -> ACCEPTED, rejection -> rejection.getClass().getSimpleName()))
        .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
  }

  @OnEachDatabase
  void stockIsNotOversoldToConcurrentBuyers(DatabaseKind kind) {
    open(kind);
    ProductOptionId mug = shop.option(20).id();
    assertThat(race(i -> shop.engine.orders().place(Checkout.by(users.get(i)).item(mug, 1))))
        .isEqualTo(Map.of(ACCEPTED, 20L, "OutOfStock", 80L));
    assertThat(shop.rows(Table.ORDERS)).hasSize(20);
  }

  @OnEachDatabase
  void couponQuantityIsNotExceededByConcurrentUsers(DatabaseKind kind) {
    open(kind);
    CouponId coupon = shop.coupon(20);
    assertThat(race(i -> shop.engine.coupons().issue(coupon, users.get(i), "key")))
        .isEqualTo(Map.of(ACCEPTED, 20L, "CouponSoldOut", 80L));
    assertThat(shop.rows(Table.ISSUED_COUPONS)).hasSize(20);
  }

  /**
   * Each of 50 customers sends the same checkout twice. The checkout uses a coupon and buys one of
   * four products that have a purchase limit. Half of the customers use the same idempotency key
   * for both requests.
   */
  @OnEachDatabase
  void duplicateRequestsCreateOneOrderPerCustomer(DatabaseKind kind) {
    open(kind);
    NewProductOption limited = NewProductOption.of("red", Money.of(50), 100).perCustomer(1);
    List<ProductOption> options = Stream.generate(() -> shop.option(limited)).limit(4).toList();
    CouponId coupon = shop.coupon(BUYERS);
    List<IssuedCouponId> issued =
        ConcurrentCallers.run(
            BUYERS / 2,
            i -> shop.otherProcess.coupons().issue(coupon, users.get(i)).orElseThrow().id());
    Map<String, Long> outcomes =
        race(
            i -> {
              int customer = i / 2;
              Checkout cart =
                  Checkout.by(users.get(customer))
                      .item(options.get(customer % 4).id(), 1)
                      .coupon(issued.get(customer));
              return shop.engine.orders().checkout(cart, customer < 25 ? "twice" : "key " + i);
            });
    assertThat(outcomes).isEqualTo(Map.of(ACCEPTED, 75L, "CustomerLimitReached", 25L));
    assertThat(shop.rows(Table.ORDERS)).hasSize(50);
  }

  /**
   * Each transaction's snapshot shows an insufficient balance. Each checkout therefore rereads its
   * rows with locks before it inserts its idempotency key.
   */
  @OnEachDatabase
  void checkoutsDoNotDeadlockIfBalancesChangedAfterSnapshot(DatabaseKind kind) {
    open(kind);
    List<ProductOption> options = Stream.generate(() -> shop.option(100)).limit(10).toList();
    Map<String, Long> outcomes =
        race(
            i -> {
              shop.otherProcess.balances().topUp(users.get(i), Money.of(100)).orElseThrow();
              Checkout cart = Checkout.by(users.get(i)).item(options.get(i % 10).id(), 2);
              return shop.engine.orders().checkout(cart, "key");
            });
    assertThat(outcomes).isEqualTo(Map.of(ACCEPTED, 100L));
  }
}
