package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/**
 * Tests claims in the application's transaction, and coupons that another process creates or stops
 * meanwhile.
 */
@Tag("everything")
class CouponSnapshotsTest {
  private static final int CUSTOMERS = 40;

  @OnEachDatabase({H2, POSTGRESQL, MYSQL})
  void couponThatIsNewerThanTheSnapshotNeverDiscountsAnExcludedProduct(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      ProductOption giftCard = shop.option(9);
      Checkout cart = Checkout.by(shop.user(0)).item(giftCard.id(), 1).item(shop.option(9).id(), 1);
      OrderId unpaid = shop.otherProcess.orders().place(cart).orElseThrow().id();
      NewCoupon half = NewCoupon.percent(50, 1).exceptProducts(List.of(giftCard.productId()));
      Supplier<CouponId> create = () -> shop.otherProcess.coupons().create(half).orElseThrow().id();
      Orders orders = shop.engine.orders();
      List<Function<CouponId, Outcome<Order>>> calls =
          List.of(
              coupon -> orders.place(cart.claimCoupon(coupon)),
              coupon -> orders.claimCoupon(unpaid, coupon));

      for (Function<CouponId, Outcome<Order>> call : calls) {
        Order order = shop.inTransaction(() -> call.apply(create.get()).orElseThrow());

        assertThat(order.items())
            .map(OrderItem::discountShare)
            .containsExactly(Money.ZERO, Money.of(50));
      }
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void existingOrderClaimsAnOrdinaryCoupon(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Checkout cart = Checkout.by(shop.user(100)).item(shop.option(9).id(), 1);
      Orders orders = shop.engine.orders();
      OrderId id = orders.place(cart).orElseThrow().id();
      CouponId first = shop.coupon(1);
      CouponId second = shop.coupon(1);

      Order claimed = shop.inTransaction(() -> orders.claimCoupon(id, first).orElseThrow());
      Order paid = shop.inTransaction(() -> orders.payWithCoupon(id, second, "k").orElseThrow());

      assertThat(claimed.toPay()).isEqualTo(Money.of(90));
      assertThat(paid.heldFromBalance()).isEqualTo(Money.of(90));
    }
  }

  @OnEachDatabase({H2, POSTGRESQL, MYSQL})
  void couponThatWasStoppedAfterTheSnapshotIsNotClaimed(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      CouponId coupon = shop.coupon(9);
      Checkout cart = Checkout.by(shop.user(0)).item(shop.option(9).id(), 1).claimCoupon(coupon);

      Outcome<Order> late =
          shop.after(
              () -> shop.otherProcess.coupons().stopIssuing(coupon).orElseThrow(),
              () -> shop.engine.orders().place(cart));

      assertThat(late.rejection()).containsInstanceOf(CouponNotOpen.class);
    }
  }

  @OnEachDatabase({POSTGRESQL, MYSQL})
  void noConcurrentClaimCommitsAfterIssuingHasStopped(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      CouponId coupon = shop.coupon(CUSTOMERS);
      Checkout cart = Checkout.byVisitor().item(shop.option(CUSTOMERS).id(), 1).claimCoupon(coupon);
      List<UserId> users = Stream.generate(() -> shop.user(0)).limit(CUSTOMERS).toList();
      List<Integer> issuedAtStop = new ArrayList<>();

      List<Outcome<Order>> outcomes =
          ConcurrentCallers.run(
              CUSTOMERS,
              i -> {
                if (i == CUSTOMERS / 2) {
                  shop.otherProcess.coupons().stopIssuing(coupon).orElseThrow();
                  issuedAtStop.add(shop.rows(Table.ISSUED_COUPONS).size());
                }
                OrderingEngine engine = i % 2 == 0 ? shop.engine : shop.otherProcess;
                return engine.orders().place(cart.user(users.get(i)));
              });

      assertThat(shop.rows(Table.ISSUED_COUPONS)).hasSize(issuedAtStop.get(0));
      assertThat(outcomes.stream().flatMap(outcome -> outcome.rejection().stream()))
          .hasSize(CUSTOMERS - issuedAtStop.get(0))
          .hasOnlyElementsOfType(CouponNotOpen.class);
    }
  }
}
