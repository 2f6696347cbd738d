package io.orderingengine.contract.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that {@code Outcome.wasReplayed()} distinguishes a first success from a replay. */
abstract class ReplaysContract extends StoreContract {
  private static final Money TEN = Money.of(10);

  private UserId ada;
  private ProductOptionId mug;

  @BeforeEach
  void stockTheShop() {
    ada = user(1_000);
    mug = option(10, 100);
  }

  private static void assertOnlySecondCallIsReplayed(Supplier<Outcome<?>> command) {
    assertThat(Stream.of(command.get(), command.get()))
        .allMatch(Outcome::isAccepted)
        .extracting(Outcome::wasReplayed)
        .containsExactly(false, true);
  }

  private OrderId placed() {
    return engine.orders().place(cart(ada, mug, 3)).orElseThrow().id();
  }

  @Test
  void repeatedUserAndBalanceCommandsAreMarkedAsReplayed() {
    assertOnlySecondCallIsReplayed(() -> engine.users().register(NewUser.named("Bob"), "k"));
    assertOnlySecondCallIsReplayed(() -> engine.balances().topUp(ada, TEN, "k"));
    assertOnlySecondCallIsReplayed(() -> engine.balances().withReason("r").withdraw(ada, TEN, "k"));
  }

  @Test
  void repeatedCatalogCommandsAreMarkedAsReplayed() {
    Catalog catalog = engine.catalog();
    NewProduct cup = NewProduct.of("Acme", "Cup").option("red", TEN, 1);
    ProductId product = catalog.findOption(mug).orElseThrow().productId();
    assertOnlySecondCallIsReplayed(() -> catalog.add(cup, "k"));
    assertOnlySecondCallIsReplayed(
        () -> catalog.addOption(product, NewProductOption.of("blue", TEN, 1), "k"));
    assertOnlySecondCallIsReplayed(() -> catalog.adjustStock(mug, 1, "k"));

    assertOnlySecondCallIsReplayed(() -> catalog.setForSale(mug, true, "k"));
  }

  @Test
  void repeatedCouponCommandsAreMarkedAsReplayed() {
    Coupons coupons = engine.coupons();
    CouponId one = coupon(1, 5);
    assertOnlySecondCallIsReplayed(() -> coupons.create(NewCoupon.of(TEN, 1), "k"));
    assertOnlySecondCallIsReplayed(() -> coupons.addQuantity(one, 1, "k"));
    assertOnlySecondCallIsReplayed(() -> coupons.issue(one, ada, "k"));
  }

  @Test
  void repeatedOrderCommandsAreMarkedAsReplayed() {
    Orders orders = engine.orders();
    Checkout cart = cart(ada, mug, 1);
    OrderId order = placed();
    OrderId own = placed();
    assertOnlySecondCallIsReplayed(() -> orders.checkout(cart, "k"));
    assertOnlySecondCallIsReplayed(
        () -> orders.checkoutAsync(cart, "async").toCompletableFuture().join());
    assertOnlySecondCallIsReplayed(() -> orders.place(cart, "later"));
    assertOnlySecondCallIsReplayed(() -> orders.ifVersion(1).pay(order, "k"));
    assertOnlySecondCallIsReplayed(() -> orders.refundGoodwill(order, Money.of(1), "k"));
    assertOnlySecondCallIsReplayed(
        () ->
            orders.grantRefund(
                order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), "items"));
    assertOnlySecondCallIsReplayed(() -> orders.ship(order, NewShipment.ofRest(), "k"));
    assertOnlySecondCallIsReplayed(() -> orders.forUser(ada).pay(own, "own"));
    assertOnlySecondCallIsReplayed(() -> orders.forUser(ada).cancel(own, "own"));
  }

  @Test
  void duplicatePaymentEventIsAReplay() {
    OrderId order = placed();
    for (PaymentEvent event :
        List.of(
            PaymentEvent.received("card", TEN),
            PaymentEvent.received("card", Money.of(30)),
            PaymentEvent.refunded("card", "re", TEN),
            PaymentEvent.refundFailed("card", "re", TEN),
            PaymentEvent.reversed("card", "dp", TEN),
            PaymentEvent.reinstated("card", "dp", TEN))) {
      assertOnlySecondCallIsReplayed(() -> engine.payments().record(order, event));
    }
  }

  @Test
  void replayedOutcomeEqualsOriginalAndKeepsFlagWhenMapped() {
    Outcome<Order> first = engine.orders().checkout(cart(ada, mug, 1), "k");
    reopen();
    Outcome<Order> again = engine.orders().checkout(cart(ada, mug, 1), "k");

    assertThat(again).isEqualTo(first).hasSameHashCodeAs(first);
    assertThat(again.map(Order::id).wasReplayed()).isTrue();
    assertThat(first.map(Order::id).wasReplayed()).isFalse();
    assertThat(engine.orders().checkout(cart(ada, mug, 2), "k").wasReplayed()).isFalse();
  }

  @Test
  void concurrentCallsWithSameKeyAreExecutedOnceAndOtherwiseReplayed() {
    List<Outcome<Order>> outcomes =
        ConcurrentCallers.run(16, caller -> engine.orders().checkout(cart(ada, mug, 1), "k"));

    assertThat(outcomes)
        .allMatch(Outcome::isAccepted)
        .filteredOn(each -> !each.wasReplayed())
        .hasSize(1);
    assertThat(balance(ada)).isEqualTo(990);
  }
}
