package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL_PLAIN_URL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.coupon.CouponAlreadyIssued;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotShippable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Tests commands on data that another process has changed since the transaction took its snapshot.
 * The transactions use InnoDB's default isolation level. Each command must give the same result as
 * it would with {@code SELECT ... FOR UPDATE}.
 */
@Tag("everything")
class StaleSnapshotTest {
  private TransactionalShopFixture shop;
  private OrderingEngine engine;
  private OrderingEngine other;
  private UserId ada;
  private ProductOptionId mug;
  private Checkout cart;

  private void open(DatabaseKind kind, long balance, long stock) {
    shop = new TransactionalShopFixture(kind);
    engine = shop.engine;
    other = shop.otherProcess;
    ada = shop.user(balance);
    mug = shop.option(stock).id();
    cart = Checkout.by(ada).item(mug, 1);
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private void otherBuys(Checkout checkout) {
    other.orders().checkout(checkout).orElseThrow();
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void orderIsRejectedIfLastUnitWasSold(DatabaseKind kind) {
    open(kind, 1_000, 1);
    Outcome<Order> late = shop.after(() -> otherBuys(cart), () -> engine.orders().place(cart, "k"));
    assertThat(late.rejection()).contains(new OutOfStock(mug, 1, 0));
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void checkoutIsRejectedIfBalanceWasSpent(DatabaseKind kind) {
    open(kind, 100, 5);
    assertThat(shop.after(() -> otherBuys(cart), () -> engine.orders().checkout(cart)).rejection())
        .containsInstanceOf(InsufficientBalance.class);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void couponIsNotIssuedIfSoldOutAfterSnapshot(DatabaseKind kind) {
    open(kind, 0, 1);
    CouponId coupon = shop.coupon(1);
    UserId bob = shop.user(0);
    Outcome<IssuedCoupon> late =
        shop.after(
            () -> other.coupons().issue(coupon, bob).orElseThrow(),
            () -> engine.coupons().issue(coupon, ada));
    assertThat(late.rejection()).containsInstanceOf(CouponSoldOut.class);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void couponIsNotIssuedTwiceToSameUser(DatabaseKind kind) {
    open(kind, 0, 1);
    for (long quantity : List.of(1L, 5L)) {
      CouponId coupon = shop.coupon(quantity);
      Outcome<IssuedCoupon> late =
          shop.after(
              () -> other.coupons().issue(coupon, ada).orElseThrow(),
              () -> engine.coupons().issue(coupon, ada));
      assertThat(late.rejection()).containsInstanceOf(CouponAlreadyIssued.class);
    }
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void usedCouponIsRejected(DatabaseKind kind) {
    open(kind, 1_000, 5);
    Checkout both = cart.coupon(other.coupons().issue(shop.coupon(1), ada).orElseThrow().id());
    assertThat(shop.after(() -> otherBuys(both), () -> engine.orders().checkout(both)).rejection())
        .containsInstanceOf(CouponAlreadyUsed.class);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void ordersPlacedAfterSnapshotCountTowardPurchaseLimit(DatabaseKind kind) {
    open(kind, 1_000, 9);
    other.catalog().limitPerCustomer(List.of(mug), 3).orElseThrow();
    assertThat(shop.after(() -> otherBuys(cart), () -> engine.orders().place(cart)).rejection())
        .as("the snapshot has no row for the limit")
        .isEmpty();
    assertThat(shop.after(() -> otherBuys(cart), () -> engine.orders().place(cart)).rejection())
        .containsInstanceOf(CustomerLimitReached.class);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void checkoutUsesLatestPrice(DatabaseKind kind) {
    open(kind, 1_000, 5);
    Outcome<Order> order =
        shop.after(
            () -> other.catalog().changePrice(mug, Money.of(300)).orElseThrow(),
            () -> engine.orders().checkout(cart, "k"));
    assertThat(order.isAccepted()).isTrue();
    assertThat(other.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(700));
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void checkoutSeesLatestBalanceAndStock(DatabaseKind kind) {
    open(kind, 0, 0);
    Outcome<Order> order =
        shop.after(
            () -> {
              other.balances().topUp(ada, Money.of(100)).orElseThrow();
              other.catalog().adjustStock(mug, 1).orElseThrow();
            },
            () -> engine.orders().checkout(cart));
    assertThat(order.rejection()).isEmpty();
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void rowsCreatedAfterSnapshotAreFound(DatabaseKind kind) {
    open(kind, 0, 0);
    Outcome<Order> order =
        shop.inTransaction(
            () -> {
              UserId bob = shop.user(0);
              IssuedCouponId coupon = other.coupons().issue(shop.coupon(1), bob).orElseThrow().id();
              Checkout newer = Checkout.by(bob).item(shop.option(1).id(), 1).coupon(coupon);
              return engine.orders().place(newer);
            });
    assertThat(order.rejection()).isEmpty();
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void settingStockComparesWithConcurrentChange(DatabaseKind kind) {
    open(kind, 1_000, 10);
    shop.after(
        () -> otherBuys(cart), () -> engine.catalog().compareAndSetStock(mug, 9, 5).orElseThrow());
    assertThat(other.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(5);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void retryWithSameKeyReturnsFirstOrder(DatabaseKind kind) {
    open(kind, 1_000, 2);
    for (String key : List.of("with stock left", "the last unit")) {
      var first = new AtomicReference<Order>();
      Outcome<Order> retry =
          shop.after(
              () -> first.set(other.orders().checkout(cart, key).orElseThrow()),
              () -> engine.orders().checkout(cart, key));
      assertThat(retry).as(key).isEqualTo(Outcome.accepted(first.get()));
    }
    assertThat(shop.rows(Table.ORDERS)).hasSize(2);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void secondRegistrationReturnsTheFirstUser(DatabaseKind kind) {
    open(kind, 0, 0);
    NewUser bob = NewUser.named("Bob").externalId("bob");
    UserId second =
        shop.after(
            () -> other.users().register(bob).orElseThrow(),
            () -> engine.users().register(bob).orElseThrow().id());
    assertThat(second).isEqualTo(other.users().findByExternalId("bob").orElseThrow().id());
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void repeatedPaymentAndCancellationChangeNothing(DatabaseKind kind) {
    open(kind, 0, 5);
    OrderId id = other.orders().place(cart).orElseThrow().id();
    Outcome<Order> paid =
        shop.after(
            () -> TestPayments.receive(other, id, "card", 100).orElseThrow(),
            () -> TestPayments.receive(engine, id, "card", 100));
    assertThat(paid.orElseThrow()).isEqualTo(other.orders().find(id).orElseThrow());
    Outcome<Order> cancelled =
        shop.after(() -> other.orders().cancel(id).orElseThrow(), () -> engine.orders().cancel(id));
    assertThat(cancelled).isEqualTo(other.orders().cancel(id));
    assertThat(shop.rows(Table.REPAYMENTS)).hasSize(1);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void cancelledOrderIsNotShippable(DatabaseKind kind) {
    open(kind, 100, 5);
    OrderId id = other.orders().checkout(cart).orElseThrow().id();
    Outcome<Order> late =
        shop.after(() -> other.orders().cancel(id).orElseThrow(), () -> engine.orders().ship(id));
    assertThat(late.rejection()).containsInstanceOf(NotShippable.class);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void cancellationRestoresStockEvenIfPriceHasChanged(DatabaseKind kind) {
    open(kind, 100, 5);
    OrderId id = other.orders().checkout(cart).orElseThrow().id();
    shop.after(
        () -> other.catalog().changePrice(mug, Money.of(300)).orElseThrow(),
        () -> engine.orders().cancel(id).orElseThrow());
    assertThat(other.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(5);
  }

  /**
   * The refund must fail. Otherwise, later commands in the transaction would see the updated order,
   * but not the refund that the other process added to it.
   */
  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void refundThrowsIfOrderChangedAfterSnapshot(DatabaseKind kind) {
    open(kind, 100, 5);
    OrderId id = other.orders().checkout(cart).orElseThrow().id();
    assertThatThrownBy(
            () ->
                shop.after(
                    () -> other.orders().refundGoodwill(id, Money.of(30)).orElseThrow(),
                    () -> engine.orders().refundGoodwill(id, Money.of(20))))
        .isInstanceOf(HostTransactionLostException.class);
    assertThat(other.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(30));
  }

  /**
   * A rejected checkout must not leave gap locks behind. MySQL keeps a gap lock for each insert
   * that was rolled back.
   */
  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void rejectedOrderDoesNotBlockOrdersForOtherProducts(DatabaseKind kind) {
    open(kind, 1_000, 1);
    Checkout unrelated = Checkout.by(shop.user(100)).item(shop.option(1).id(), 1);
    shop.after(
        () -> otherBuys(cart),
        () -> {
          assertThat(engine.orders().place(cart).rejection()).containsInstanceOf(OutOfStock.class);
          return assertThat(other.orders().checkoutAsync(unrelated))
              .succeedsWithin(Duration.ofSeconds(30))
              .matches(Outcome::isAccepted);
        });
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void rejectedOrderDoesNotBlockOrdersWithOtherIdempotencyKeys(DatabaseKind kind) {
    open(kind, 1_000, 0);
    Checkout unrelated = Checkout.by(shop.user(100)).item(shop.option(1).id(), 1);
    shop.inTransaction(
        () -> {
          assertThat(engine.orders().place(cart, "a").rejection()).isPresent();
          return assertThat(other.orders().checkoutAsync(unrelated, "b"))
              .succeedsWithin(Duration.ofSeconds(30))
              .matches(Outcome::isAccepted);
        });
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void oneOrderIsCreatedIfSameKeyIsUsedInsideAndOutsideTransaction(DatabaseKind kind) {
    open(kind, 0, 100);
    for (int i = 0; i < 50; i++) {
      String key = "request " + i;
      List<OrderId> both =
          ConcurrentCallers.run(
              2,
              side ->
                  side == 0
                      ? other.orders().place(cart, key).orElseThrow().id()
                      : shop.inTransaction(
                          () -> engine.orders().place(cart, key).orElseThrow().id()));
      assertThat(both.get(0)).isEqualTo(both.get(1));
    }
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void couponCanBeUsedIfExtendedAfterSnapshot(DatabaseKind kind) {
    open(kind, 1_000, 5);
    CouponId coupon = shop.coupon(1);
    Checkout both = cart.coupon(other.coupons().issue(coupon, ada).orElseThrow().id());
    other.coupons().stop(coupon).orElseThrow();
    Instant later = Instant.now().plus(Duration.ofDays(1));
    Outcome<Order> order =
        shop.after(
            () -> other.coupons().changeEnd(coupon, later).orElseThrow(),
            () -> engine.orders().checkout(both));
    assertThat(order.rejection()).isEmpty();
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void settingSamePriceReturnsOptionWithLatestStock(DatabaseKind kind) {
    open(kind, 1_000, 5);
    Outcome<ProductOption> same =
        shop.after(() -> otherBuys(cart), () -> engine.catalog().changePrice(mug, Money.of(100)));
    assertThat(same.orElseThrow().stock()).isEqualTo(4);
  }

  @OnEachDatabase({MARIADB, MYSQL, MYSQL_PLAIN_URL})
  void orderPlacedAfterSnapshotIsNotReportedAsMissing(DatabaseKind kind) {
    open(kind, 1_000, 5);
    Outcome<Order> unpaid =
        shop.inTransaction(
            () -> engine.orders().ship(other.orders().place(cart).orElseThrow().id()));
    assertThat(unpaid.rejection()).containsInstanceOf(NotShippable.class);
    assertThatThrownBy(
            () ->
                shop.inTransaction(
                    () -> engine.orders().pay(other.orders().place(cart).orElseThrow().id())))
        .isInstanceOf(HostTransactionLostException.class);
    assertThat(
            shop.inTransaction(() -> engine.orders().pay(OrderId.of(987_654_321), "k")).rejection())
        .containsInstanceOf(OrderNotFound.class);
  }

  /** MariaDB enables {@code innodb_snapshot_isolation} by default from version 11.6.2. */
  @OnEachDatabase(MARIADB)
  void transactionIsNotAbortedIfMariaDbUsesSnapshotIsolation(DatabaseKind kind) {
    open(kind, 1_000, 2);
    shop.inTransaction(
        () -> {
          shop.jdbc.execute("COMMIT");
          shop.jdbc.execute("SET innodb_snapshot_isolation = ON");
          try {
            assertThat(engine.catalog().findOption(mug)).isPresent();
            Order first = other.orders().checkout(cart, "k").orElseThrow();
            assertThat(engine.orders().checkout(cart).rejection()).isEmpty();
            assertThat(engine.orders().checkout(cart).rejection()).isPresent();
            assertThat(engine.orders().checkout(cart, "k").orElseThrow()).isEqualTo(first);
            return assertThat(
                    shop.jdbc.queryForObject("SELECT @@innodb_snapshot_isolation", Boolean.class))
                .isTrue();
          } finally {
            shop.jdbc.execute("SET innodb_snapshot_isolation = DEFAULT");
          }
        });
  }
}
