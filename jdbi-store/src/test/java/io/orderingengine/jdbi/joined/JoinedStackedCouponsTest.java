package io.orderingengine.jdbi.joined;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Tests several coupons in the application's transactions. */
@Tag("everything")
class JoinedStackedCouponsTest {
  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL})
  void fortyCustomersEnterTheSameCodesInAnySequenceWithoutADeadlock(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind, Duration.ofMinutes(1), store -> store)) {
      ProductOptionId mug = shop.option(99).id();
      List<CouponId> codes =
          Stream.of(2, 3, 1)
              .map(
                  level ->
                      shop.otherProcess
                          .coupons()
                          .create(NewCoupon.percent(10, 99).stackLevel(level))
                          .orElseThrow()
                          .id())
              .toList();
      List<Checkout> carts =
          IntStream.range(0, 40).mapToObj(i -> cart(shop, mug, codes, i)).toList();

      List<OrderId> kept =
          ConcurrentCallers.run(
              carts.size(),
              i -> {
                Orders orders = shop.engine.orders();
                OrderId first =
                    shop.inTransaction(() -> orders.place(carts.get(i), "first").orElseThrow())
                        .id();
                Checkout again =
                    carts.get(i).removeClaimedCoupon(codes.get(i % 3)).replacing(first);
                return shop.inTransaction(
                        () ->
                            (i % 2 == 0 ? orders.cancel(first) : orders.place(again, "again"))
                                .orElseThrow())
                    .id();
              });

      assertThat(kept).doesNotHaveDuplicates();
      assertThat(shop.rows(Table.STACKED_COUPONS)).hasSizeGreaterThanOrEqualTo(40 * 3 + 20 * 2);
      assertThat(shop.otherProcess.audit().drifts()).isEmpty();
    }
  }

  /** Every fourth customer already holds her first coupon. */
  private static Checkout cart(
      TransactionalShopFixture shop, ProductOptionId mug, List<CouponId> codes, int customer) {
    UserId user = shop.user(0);
    List<CouponId> typed = new ArrayList<>(codes);
    Collections.shuffle(typed, new Random(customer));
    Checkout cart = Checkout.by(user).item(mug, 1);
    if (customer % 4 == 1) {
      cart =
          cart.addCoupon(
              shop.otherProcess.coupons().issue(typed.remove(0), user).orElseThrow().id());
    }
    for (CouponId code : typed) {
      cart = cart.addClaimedCoupon(code);
    }
    return cart;
  }
}
