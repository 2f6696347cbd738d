package io.orderingengine.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Grouping;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the API's inputs are values, so that they match in mocks and assertions. */
final class InputEqualityTest {
  private static final ProductOptionId MUG = ProductOptionId.of(1);
  private static final Money FIVE = Money.of(5);
  private static final Instant TIME = Instant.parse("2026-03-01T00:00:00Z");
  private static final OrderingEventHandler HANDLER = event -> {};

  /** Returns new instances, which all differ from each other. */
  private static List<Object> inputs() {
    Checkout cart = Checkout.by(UserId.of(1)).item(MUG, 1);
    NewUser user = NewUser.named("Ada");
    NewProductOption red = NewProductOption.of("red", FIVE, 1);
    NewProduct product = NewProduct.of("Acme", "Mug");
    NewCoupon coupon = NewCoupon.of(FIVE, 1);
    Delivery delivery = Delivery.to(HANDLER);
    return List.of(
        cart,
        Checkout.by(UserId.of(2)).item(MUG, 1),
        cart.item(MUG, 1),
        cart.coupon(IssuedCouponId.of(1)),
        cart.addDiscount(FIVE),
        cart.addDiscount(MUG, FIVE),
        cart.addCharge(MUG, FIVE),
        cart.addFee(FIVE),
        cart.fromBalance(FIVE),
        cart.expectPayment(FIVE),
        cart.externalId("x"),
        cart.payWithin(Duration.ofHours(1)),
        user,
        user.email("ada@example.com"),
        user.externalId("x"),
        user.openingBalance(FIVE),
        user.id(UserId.of(1)),
        red,
        red.externalId("x"),
        red.perCustomer(1),
        red.id(MUG),
        product,
        product.option(red),
        product.externalId("x"),
        coupon,
        NewCoupon.of(FIVE, 2),
        coupon.validFor(Duration.ofHours(1)),
        coupon.usableUntil(TIME),
        coupon.externalId("x"),
        delivery,
        delivery.threads(77),
        delivery.attempts(77),
        Grouping.of(2, 500),
        Grouping.of(3, 500),
        Grouping.of(2, 501));
  }

  @Test
  void inputEqualsOnlyItsTwin() {
    List<Object> twins = inputs();
    List<Object> inputs = inputs();
    for (int i = 0; i < inputs.size(); i++) {
      Object twin = twins.get(i);
      assertThat(inputs)
          .filteredOn(twin::equals)
          .singleElement()
          .isSameAs(inputs.get(i))
          .hasSameHashCodeAs(twin)
          .hasToString(twin.toString());
    }
  }

  @Test
  void everyParameterClassIsARecordOrHasSamples() {
    Stream<Class<?>> parameters =
        Stream.concat(
                Stream.of(OrderingEngine.class.getMethods()).<Class<?>>map(Method::getReturnType),
                Stream.of(OrderingEngineBuilder.class))
            .flatMap(type -> Stream.of(type.getMethods()))
            .flatMap(method -> Stream.of(method.getParameterTypes()))
            .filter(type -> type.getName().startsWith("io.orderingengine"))
            .filter(type -> !type.isInterface() && !type.isRecord() && !type.isEnum());

    assertThat(parameters)
        .hasSameElementsAs(inputs().stream().<Class<?>>map(Object::getClass).toList());
  }
}
