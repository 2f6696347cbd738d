package io.orderingengine.contract.calls;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that an invalid argument throws an exception that names the field and the value, and
 * changes no row.
 */
@SuppressWarnings({"NullAway", "DataFlowIssue"}) // the tests pass null on purpose
abstract class ArgumentsContract extends StoreContract {
  private static final String LONG = "x".repeat(256);

  @Test
  void invalidTextsAreRejected() {
    assertBadArgument(() -> NewUser.named(null), "name", "null");
    assertBadArgument(() -> NewUser.named(" "), "name", "' '");
    assertBadArgument(() -> NewUser.named(LONG), "name", "255", "256", "'xxx");
    assertBadArgument(() -> NewUser.named("a").email(LONG), "email", "256");
    assertBadArgument(() -> NewUser.named("a\0b"), "name", "U+0000", "1");
    assertBadArgument(() -> NewUser.named("a\ud800"), "name", "U+D800", "1");
    assertBadArgument(() -> NewUser.named("a").externalId(""), "externalId", "''");
    assertBadArgument(() -> NewProduct.of(LONG, "b"), "brand", "256");
    assertBadArgument(() -> NewProduct.of("a", LONG), "name", "256");
    assertBadArgument(() -> NewProductOption.of(LONG, Money.of(1), 1), "value", "256");
    assertBadArgument(() -> engine.users().register(NewUser.named("a"), LONG), "key", "256");
    String most = "\ud83e\udd89".repeat(127) + "x";
    assertThat(engine.users().register(NewUser.named(most)).orElseThrow().name()).isEqualTo(most);
  }

  @Test
  void invalidAmountsAreRejected() {
    UserId ada = user(5);
    ProductOptionId red = option(1, 1);
    assertBadArgument(() -> engine.balances().topUp(ada, Money.ZERO), "amount", "0");
    assertBadArgument(() -> engine.balances().topUp(ada, Money.of(-1)), "amount", "-1");
    assertBadArgument(() -> engine.balances().topUp(ada, null), "amount", "null");
    assertBadArgument(() -> engine.balances().withdraw(ada, Money.ZERO), "amount", "0");
    assertBadArgument(
        () -> NewUser.named("a").openingBalance(Money.of(-1)), "openingBalance", "-1");
    assertBadArgument(() -> NewProductOption.of("a", Money.of(-1), 1), "price", "-1");
    assertBadArgument(() -> engine.catalog().changePrice(red, Money.of(-7)), "price", "-7");
    assertBadArgument(() -> NewCoupon.of(Money.ZERO, 1), "discount", "0");
    assertBadArgument(() -> cart(ada, red, 1).expectPayment(Money.of(-1)), "expectedPayment", "-1");
    assertBadArgument(() -> cart(ada, red, 1).addDiscount(Money.of(-1)), "discount", "-1");
  }

  @Test
  void outOfRangeQuantitiesAndPeriodsAreRejected() {
    UserId ada = user(5);
    ProductOptionId red = option(1, 1);
    assertBadArgument(() -> cart(ada, red, 0), "quantity", "0");
    assertBadArgument(() -> cart(ada, red, -3), "quantity", "-3");
    assertBadArgument(() -> cart(ada, red, Long.MAX_VALUE), "quantity", "9223372036854775807");
    assertBadArgument(
        () -> cart(ada, red, Checkout.MAX_QUANTITY).item(red, 1), "quantity", "1000000001");
    assertBadArgument(() -> ReturnedItem.toStock(red, 0), "quantity", "0");
    assertBadArgument(() -> NewCoupon.of(Money.of(1), 0), "quantity", "0");
    assertBadArgument(() -> NewProductOption.of("a", Money.of(1), -1), "stock", "-1");
    assertBadArgument(
        () -> NewProductOption.of("a", Money.of(1), NewProductOption.MAX_STOCK + 1),
        "stock",
        "1000000000000001");
    assertBadArgument(() -> engine.catalog().adjustStock(red, 0), "units", "0");
    assertBadArgument(
        () -> engine.catalog().adjustStock(red, Long.MIN_VALUE), "units", "-9223372036854775808");
    Duration day = Duration.ofDays(1);
    assertBadArgument(() -> engine.catalog().bestSellers(day, 101), "limit", "101");
    assertBadArgument(
        () -> engine.catalog().bestSellers(day.multipliedBy(63), 5),
        "window",
        "PT1512H",
        "62 days");
    assertBadArgument(
        () -> engine.catalog().bestSellers(START.minus(day.multipliedBy(63)), START, 5),
        "from",
        "62 days");
    assertBadArgument(
        () -> engine.catalog().bestSellers(START, START, 5), "until", START.toString());
  }

  @Test
  void emptyOversizedOrDuplicateItemListsAreRejected() {
    UserId ada = user(5);
    assertBadArgument(() -> engine.orders().checkout(Checkout.by(ada)), "items", "0");
    assertBadArgument(() -> engine.orders().place(Checkout.by(ada)), "items", "0");
    assertBadArgument(
        () ->
            engine
                .orders()
                .grantRefund(OrderId.of(1), NewRefund.empty().items(List.of()), newKey()),
        "refund",
        "must name units");
    assertBadArgument(() -> engine.orders().checkoutAsync(Checkout.by(ada)), "items", "0");
    assertBadArgument(() -> engine.catalog().add(NewProduct.of("a", "b")), "options", "0");
    assertBadArgument(
        () -> {
          Checkout cart = Checkout.by(ada);
          for (int i = 1; i <= 1_001; i++) {
            cart = cart.item(ProductOptionId.of(i), 1);
          }
        },
        "items",
        "1001");
    assertBadArgument(
        () ->
            NewProduct.of("a", "b")
                .option(NewProductOption.of("x", Money.of(1), 1).externalId("e"))
                .option(NewProductOption.of("y", Money.of(1), 1).externalId("e")),
        "externalId",
        "'e'");
  }

  @Test
  void invalidInstantsAndDurationsAreRejected() {
    assertBadArgument(
        () -> NewCoupon.of(Money.of(1), 1).validFor(Duration.ZERO), "validity", "PT0S");
    assertBadArgument(
        () -> NewCoupon.of(Money.of(1), 1).validFor(Duration.ofDays(40_000)),
        "validity",
        "PT960000H");
    assertBadArgument(
        () -> NewCoupon.of(Money.of(1), 1).issueFrom(Instant.MAX), "issueFrom", "+1000000000");
    assertBadArgument(
        () -> NewCoupon.of(Money.of(1), 1).issueFrom(START).issueUntil(START),
        "issueUntil",
        START.toString());
    assertBadArgument(
        () -> Checkout.by(UserId.of(1)).payWithin(Duration.ZERO), "payWithin", "PT0S");
    assertBadArgument(
        () -> OrderingEngine.builder().manualMaintenance().commandTimeout(Duration.ZERO),
        "commandTimeout",
        "PT0S");
  }

  @Test
  void invalidPageSizesAndTokensAreRejected() {
    assertBadArgument(() -> PageRequest.oldestFirst(0), "size", "0");
    assertBadArgument(() -> PageRequest.newestFirst(1_001), "size", "1001");
    assertBadArgument(() -> PageRequest.of("n10_x_1"), "token", "n10_x_1");
    assertBadArgument(() -> PageRequest.of("n0"), "token", "n0");
    assertBadArgument(() -> PageRequest.of(""), "token", "''");
    assertBadArgument(() -> PageRequest.of("n010"), "token", "n010");
    assertBadArgument(() -> PageRequest.of("n1_9223372036854775807_1"), "token", "n1_922");
    PageRequest far = PageRequest.newestFirst(7).after(new Position(START, Long.MAX_VALUE));
    assertThat(PageRequest.of(far.token())).isEqualTo(far);
    assertBadArgument(() -> new Position(START, -1), "id", "-1");
  }

  @Test
  void nullArgumentsAreRejected() {
    UserId ada = user(5);
    ProductOptionId red = option(1, 1);
    OrderId order = engine.orders().place(cart(ada, red, 1)).orElseThrow().id();
    assertBadArgument(() -> engine.users().register(null), "user", "null");
    assertBadArgument(() -> engine.users().find(null), "id", "null");
    assertBadArgument(() -> engine.users().findByExternalId(null), "externalId", "null");
    assertBadArgument(() -> engine.catalog().add(null), "product", "null");
    assertBadArgument(() -> engine.catalog().setForSale(null, true), "id", "null");
    assertBadArgument(() -> engine.catalog().setForSale(red, true, null), "key", "null");
    assertBadArgument(() -> engine.coupons().issue(null, ada), "couponId", "null");
    assertBadArgument(() -> engine.balances().topUp(null, Money.of(1)), "userId", "null");
    assertBadArgument(() -> engine.balances().topUp(ada, Money.of(1), null), "key", "null");
    assertBadArgument(() -> engine.balances().history(ada, null), "request", "null");
    assertBadArgument(() -> engine.orders().checkout(null), "checkout", "null");
    assertBadArgument(() -> engine.orders().forUser(null), "userId", "null");
    assertBadArgument(() -> engine.orders().pay(null), "orderId", "null");
    assertBadArgument(() -> engine.payments().record(order, null), "event", "null");
    assertBadArgument(() -> PaymentEvent.received("r", null), "amount", "null");
    assertBadArgument(() -> engine.orders().cancel(order, null), "key", "null");
    assertBadArgument(
        () -> engine.orders().forUser(ada).page(OrderQuery.all(), null), "request", "null");
    assertBadArgument(() -> Checkout.by(null), "userId", "null");
    assertBadArgument(() -> Checkout.by(ada).item(null, 1), "optionId", "null");
    assertBadArgument(() -> UserId.of(0), "userId", "0");
  }

  @Test
  void closedEngineThrowsOnCommandsAndQueries() {
    UserId ada = user(5);
    engine.close();
    engine.close();
    assertThatThrownBy(() -> engine.balances().topUp(ada, Money.of(1)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("closed");
    assertThatThrownBy(() -> engine.users().find(ada))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("closed");
  }
}
