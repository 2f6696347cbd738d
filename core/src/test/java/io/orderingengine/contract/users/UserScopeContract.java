package io.orderingengine.contract.users;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.UserOrders;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Tests that calls on behalf of a user treat other users' data as nonexistent, so that no result
 * reveals whether an order id, coupon or idempotency key is in use. Also tests the changes that
 * only the shop may make.
 */
abstract class UserScopeContract extends StoreContract {
  private static final String KEY = "cart-1";

  @Test
  void ordersOfOtherUsersAreNotFound() {
    UserId bob = user(100);
    UserOrders eve = engine.orders().forUser(user(100));
    ProductOptionId red = option(10, 5);
    Order unpaid = engine.orders().place(cart(bob, red, 1), KEY).orElseThrow();
    Order paid = engine.orders().checkout(cart(bob, red, 1)).orElseThrow();
    engine.orders().forUser(bob).cancel(paid.id(), KEY).orElseThrow();
    List<Function<OrderId, Outcome<Order>>> calls =
        List.of(eve::pay, id -> eve.pay(id, KEY), eve::cancel, id -> eve.cancel(id, KEY));

    OrderId nobodys = OrderId.of(store.reserveIds(1));
    for (OrderId id : List.of(unpaid.id(), paid.id(), nobodys)) {
      calls.forEach(call -> assertRejected(() -> call.apply(id), new OrderNotFound(id)));
      assertThat(eve.find(id)).isEmpty();
    }
    assertThat(eve.findByKey(KEY)).isEmpty();
    assertThat(eve.page(OrderQuery.all(), PageRequest.oldestFirst(5)).items()).isEmpty();
  }

  @Test
  void onlyTheShopCancelsAnOrderWithoutUnits() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId id = engine.orders().checkout(cart(ada, red, 1).addFee(Money.of(4))).orElseThrow().id();
    engine
        .orders()
        .grantRefund(id, NewRefund.empty().item(ReturnedItem.toStock(red, 1)), newKey())
        .orElseThrow();
    UserOrders own = engine.orders().forUser(ada);

    assertRejected(() -> own.cancel(id), new NotCancellable(id, OrderStatus.PAID));
    assertRejected(() -> own.cancel(id, KEY), new NotCancellable(id, OrderStatus.PAID));
    assertThat(balance(ada)).as("without the fee").isEqualTo(96);

    engine.orders().cancel(id).orElseThrow();
    assertThat(balance(ada)).isEqualTo(100);
  }

  @Test
  void onlyTheShopReplacesMetadataOnceEverythingHasShipped() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId id = engine.orders().checkout(cart(ada, red, 2)).orElseThrow().id();
    UserOrders own = engine.orders().forUser(ada);
    own.changeMetadata(id, Map.of("address", "Leeds")).orElseThrow();
    engine.orders().ship(id, NewShipment.of(red, 1), KEY).orElseThrow();
    own.changeMetadata(id, Map.of("address", "York")).orElseThrow();
    engine.orders().ship(id).orElseThrow();

    for (String value : Arrays.asList("Hull", null)) {
      assertRejected(
          () -> own.changeMetadata(id, Collections.singletonMap("address", value)),
          new AlreadyShipped(id, START));
    }
    own.changeMetadata(id, Map.of("address", "York", "rating", "5")).orElseThrow();
    engine.orders().changeMetadata(id, Map.of("address", "Hull")).orElseThrow();

    assertThat(own.metadata(id)).isEqualTo(Map.of("address", "Hull", "rating", "5"));
  }

  @Test
  void couponsOfOtherUsersAreNotFound() {
    IssuedCouponId bobs = issued(user(100), 5);
    UserId eve = user(100);
    ProductOptionId red = option(10, 5);
    for (IssuedCouponId id : List.of(bobs, IssuedCouponId.of(store.reserveIds(1)))) {
      assertRejected(
          () -> engine.orders().checkout(cart(eve, red, 1).coupon(id)),
          new IssuedCouponNotFound(id));
      assertRejected(
          () -> engine.orders().place(cart(eve, red, 1).coupon(id), KEY),
          new IssuedCouponNotFound(id));
    }
  }

  @Test
  void idempotencyKeysAreScopedPerUser() {
    ProductOptionId red = option(10, 5);
    Order bobs = engine.orders().checkout(cart(user(100), red, 1), KEY).orElseThrow();
    Order eves = engine.orders().checkout(cart(user(100), red, 2), KEY).orElseThrow();
    assertThat(eves.id()).isNotEqualTo(bobs.id());
  }
}
