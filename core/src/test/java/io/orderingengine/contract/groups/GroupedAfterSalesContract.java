package io.orderingengine.contract.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests coupon claims and exchanges that share a group with commands on the same rows. */
abstract class GroupedAfterSalesContract extends AbstractGroupContract {
  private UserId ada;
  private ProductOptionId mug;
  private CouponId code;

  @BeforeEach
  void fillShop() {
    ada = user(1_000);
    mug = option(500, 5);
    code = coupon(100, 2);
  }

  private Supplier<Outcome<?>> claim(UserId user) {
    return () -> harness.engine().orders().place(cart(user, mug, 1).claimCoupon(code));
  }

  private Supplier<Outcome<?>> issue(UserId user) {
    return () -> harness.engine().coupons().issue(code, user);
  }

  private Supplier<Outcome<?>> cancel(OrderId order) {
    return () -> harness.engine().orders().cancel(order);
  }

  private OrderId claimedOrder() {
    return engine.orders().place(cart(ada, mug, 1).claimCoupon(code)).orElseThrow().id();
  }

  private long left() {
    return store.queries().find(Table.COUPONS, code.value()).quantity();
  }

  @Test
  void claimsAndIssuesShareTheQuantity() {
    assertThat(
            accepted(
                runAsGroup(claim(ada), claim(ada), issue(ada), issue(user(0)), claim(user(0)))))
        .containsExactly(true, false, false, true, false);
    assertThat(left()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void claimUsesACouponThatItsGroupHasIssued(boolean wasReleased) {
    if (wasReleased) {
      engine.orders().cancel(claimedOrder()).orElseThrow();
    }

    assertThat(accepted(runAsGroup(issue(ada), claim(ada))).get(1)).isTrue();
    assertThat(StoreInvariants.rows(store.queries(), Table.ISSUED_COUPONS))
        .map(IssuedCouponRow::status)
        .containsExactly(IssuedCouponStatus.USED);
    assertThat(left()).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void couponIsReleasedOnceAndClaimedAgain(boolean bySameUser) {
    OrderId order = claimedOrder();
    engine.coupons().issue(code, user(0)).orElseThrow();

    assertThat(
            accepted(runAsGroup(cancel(order), claim(bySameUser ? ada : user(0)), cancel(order))))
        .containsExactly(true, true, false);
    assertThat(left()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void laterCommandsSeeTheReplacement(boolean ships) {
    ProductOptionId cup = option(500, 5);
    OrderId order = engine.orders().checkout(cart(ada, mug, 1)).orElseThrow().id();
    Orders orders = harness.engine().orders();

    var calls =
        runAsGroup(
            () -> orders.exchange(order, ReturnedItem.toStock(mug, 1), cup, "k"),
            () -> ships ? orders.ship(order) : orders.cancel(order));

    assertThat(accepted(calls)).containsOnly(true);
    long cups = ships ? 4 : 5;
    assertThat(engine.catalog().stockLevel(cup)).contains(new StockLevel(cup, cups, 0, cups, 0));
    assertThat(stock(mug)).isEqualTo(5);
    assertThat(balance(ada)).isEqualTo(ships ? 500 : 1_000);
  }

  @Test
  void replacingCartSharesItsGroupWithRivalsAndASecondTab() {
    OrderId order = claimedOrder();
    engine.coupons().issue(code, user(0)).orElseThrow();
    Supplier<Outcome<?>> tab = checkout(cart(ada, mug, 2).claimCoupon(code).replacing(order));

    assertThat(accepted(runAsGroup(claim(user(0)), tab, tab, cancel(order), claim(user(0)))))
        .containsExactly(false, true, false, false, false);

    assertThat(stock(mug)).isEqualTo(3);
    assertThat(balance(ada)).isEqualTo(100);
    assertThat(left()).isZero();
  }

  @Test
  void cartIsPlacedLikeAnyOtherIfItsGroupHasCancelledTheOrder() {
    OrderId order = claimedOrder();
    Checkout cart = cart(ada, mug, 2).claimCoupon(code).replacing(order);

    assertThat(accepted(runAsGroup(cancel(order), checkout(cart)))).containsOnly(true);

    assertThat(engine.orders().forUser(ada).successors(List.of(order))).isEmpty();
    assertThat(left()).isOne();
  }

  @Test
  void asynchronousCheckoutReplacesAnOrder() {
    OrderId order = claimedOrder();
    Checkout cart = cart(ada, mug, 2).claimCoupon(code).replacing(order);
    Orders orders = harness.engine().orders();

    OrderId next = orders.checkoutAsync(cart, "k").toCompletableFuture().join().orElseThrow().id();

    assertThat(orders.checkoutAsync(cart, "k").toCompletableFuture().join().wasReplayed()).isTrue();
    assertThat(orders.checkoutAsync(cart).toCompletableFuture().join().rejection())
        .contains(new AlreadyReplaced(order, next));
  }
}
