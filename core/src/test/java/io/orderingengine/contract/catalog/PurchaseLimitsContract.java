package io.orderingengine.contract.catalog;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests per-customer purchase limits on product options. */
abstract class PurchaseLimitsContract extends StoreContract {
  private ProductOptionId limited(long perCustomer) {
    NewProductOption option =
        NewProductOption.of("red", Money.of(10), 100).perCustomer(perCustomer);
    return engine
        .catalog()
        .add(NewProduct.of("Acme", "Sneaker").option(option))
        .orElseThrow()
        .onlyOption()
        .id();
  }

  private void assertLeft(UserId user, ProductOptionId option, long left) {
    assertRejected(
        () -> engine.orders().checkout(cart(user, option, left + 1)),
        new CustomerLimitReached(option, left + 1, left));
  }

  @Test
  void eachCustomerCanBuyUpToTheLimit() {
    UserId ada = user(1_000);
    ProductOptionId red = limited(3);
    assertLeft(ada, red, 3);
    Order first = engine.orders().checkout(cart(ada, red, 1), "cart-1").orElseThrow();
    assertThat(engine.orders().checkout(cart(ada, red, 1), "cart-1").orElseThrow())
        .isEqualTo(first);
    assertLeft(ada, red, 2);
    reopen();
    engine.orders().place(cart(ada, red, 2).item(option(1, 1), 1)).orElseThrow();
    assertLeft(ada, red, 0);
    engine.orders().checkout(cart(user(1_000), red, 3)).orElseThrow();
    assertThat(stock(red)).isEqualTo(94);
  }

  @Test
  void unitsCanBeBoughtAgainAfterRefundCancellationOrExpiry() {
    UserId ada = user(1_000);
    ProductOptionId red = limited(3);
    Order paid = engine.orders().checkout(cart(ada, red, 3)).orElseThrow();
    engine
        .orders()
        .grantRefund(paid.id(), NewRefund.empty().item(ReturnedItem.discarded(red, 1)), newKey())
        .orElseThrow();
    assertLeft(ada, red, 1);
    engine.orders().cancel(paid.id()).orElseThrow();
    assertLeft(ada, red, 3);
    engine.orders().place(cart(ada, red, 2)).orElseThrow();
    assertLeft(ada, red, 1);
    clock.advance(UNPAID_FOR);
    assertThat(expire(engine)).isOne();
    assertLeft(ada, red, 3);
  }

  @Test
  void asyncCheckoutCountsTowardsTheLimit() {
    UserId ada = user(1_000);
    ProductOptionId red = limited(1);
    assertThat(engine.orders().checkoutAsync(cart(ada, red, 1), "k"))
        .succeedsWithin(Duration.ofSeconds(30))
        .matches(Outcome::isAccepted, "is accepted");
    assertLeft(ada, red, 0);
  }

  @Test
  void optionWithLimitCanBeTakenOffSaleAndPutOnSaleAgain() {
    UserId ada = user(1_000);
    ProductOptionId red = limited(2);
    ProductOption option = engine.catalog().findOption(red).orElseThrow();
    assertThat(option.forSale()).isTrue();
    assertThat(option.perCustomer()).isEqualTo(2);
    assertThat(engine.catalog().setForSale(red, false).orElseThrow().forSale()).isFalse();
    assertRejected(() -> engine.orders().checkout(cart(ada, red, 1)), new NotForSale(red));
    engine.catalog().setForSale(red, true).orElseThrow();
    engine.orders().checkout(cart(ada, red, 1)).orElseThrow();
  }

  @Test
  void limitCanBeChangedAndRemoved() {
    UserId ada = user(1_000);
    ProductOptionId red = option(10, 100);
    engine.orders().checkout(cart(ada, red, 5)).orElseThrow(); // bought before the limit was set
    assertThat(engine.catalog().limitPerCustomer(List.of(red), 2).orElseThrow())
        .extracting(ProductOption::perCustomer, ProductOption::forSale)
        .containsExactly(tuple(2L, true));
    Order first = engine.orders().checkout(cart(ada, red, 2)).orElseThrow();
    assertLeft(ada, red, 0);
    engine.catalog().limitPerCustomer(List.of(red), 3).orElseThrow();
    engine.orders().checkout(cart(ada, red, 1)).orElseThrow();
    assertLeft(ada, red, 0);
    engine.catalog().limitPerCustomer(List.of(red), 1).orElseThrow();
    engine.orders().cancel(first.id()).orElseThrow();
    assertLeft(ada, red, 0);
    engine.catalog().liftLimit(List.of(red)).orElseThrow();
    engine.orders().checkout(cart(ada, red, 9)).orElseThrow();
    assertThat(engine.catalog().findOption(red).orElseThrow().perCustomer()).isNull();
  }

  @Test
  void severalOptionsCanShareOneLimit() {
    UserId ada = user(1_000);
    ProductOptionId small = option(10, 5);
    ProductOptionId large = option(10, 5);
    engine.catalog().limitPerCustomer(List.of(large, small, large), 2).orElseThrow();
    assertThat(engine.catalog().findOption(large).orElseThrow())
        .extracting(ProductOption::perCustomer, ProductOption::sharedLimitId)
        .containsExactly(2L, small);
    Order both = engine.orders().checkout(cart(ada, small, 1).item(large, 1)).orElseThrow();
    assertLeft(ada, small, 0);
    assertLeft(ada, large, 0);
    engine
        .orders()
        .grantRefund(both.id(), NewRefund.empty().item(ReturnedItem.toStock(large, 1)), newKey())
        .orElseThrow();
    assertLeft(ada, small, 1);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, large, 1).item(small, 1)),
        new CustomerLimitReached(large, 2, 1));
    reopen();
    engine.orders().place(cart(ada, large, 1)).orElseThrow();
    engine.orders().cancel(both.id()).orElseThrow();
    assertLeft(ada, small, 1);
    engine.orders().checkout(cart(user(1_000), large, 2)).orElseThrow();
  }

  @Test
  void changingTheLimitDoesNotPutOptionBackOnSale() {
    UserId ada = user(1_000);
    ProductOptionId red = option(10, 5);
    engine.catalog().setForSale(red, false).orElseThrow();
    engine.catalog().limitPerCustomer(List.of(red), 1).orElseThrow();
    assertRejected(() -> engine.orders().checkout(cart(ada, red, 1)), new NotForSale(red));
    engine.catalog().liftLimit(List.of(red)).orElseThrow();
    assertRejected(() -> engine.orders().checkout(cart(ada, red, 1)), new NotForSale(red));
  }

  @Test
  void settingLimitIsRejectedIfAnyOptionIsUnknown() {
    ProductOptionId red = option(10, 5);
    ProductOptionId unknown = ProductOptionId.of(99);
    assertRejected(
        () -> engine.catalog().limitPerCustomer(List.of(red, unknown), 1),
        new ProductOptionNotFound(unknown));
    assertThat(engine.catalog().findOption(red).orElseThrow().perCustomer()).isNull();
    assertThatThrownBy(() -> engine.catalog().limitPerCustomer(List.of(), 1))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> engine.catalog().limitPerCustomer(List.of(red), 0))
        .isInstanceOf(InvalidArgumentException.class);
  }
}
