package io.orderingengine.contract.checkout;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Quote;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests cart lines that have their own unit price. The catalog's mug costs 500. */
abstract class OwnPricesContract extends AbstractInvoiceContract {
  private Checkout mugsAt(long price) {
    return Checkout.by(ada).itemAtPrice(mug, 2, Money.of(price));
  }

  private CouponId tenPercent() {
    return engine.coupons().create(NewCoupon.percent(10, 1)).orElseThrow().id();
  }

  @ParameterizedTest
  @ValueSource(longs = {200, 1_500})
  void discountAndRefundFollowTheLinesPrice(long price) {
    Checkout cart = mugsAt(price).item(option(1_000, 1), 1).claimCoupon(tenPercent());
    Quote quote = engine.orders().quote(cart);

    order = engine.orders().checkout(cart).orElseThrow().id();

    assertThat(current().items())
        .extracting(item -> item.unitPrice().amount(), item -> item.discountShare().amount())
        .containsExactly(tuple(price, price / 5), tuple(1_000L, 100L));
    assertThat(quote.paymentAmount()).isEqualTo(current().paymentAmount());
    assertThat(takeBackOne().amount()).isEqualTo(Money.of(price * 9 / 10));
    assertThat(engine.catalog().findOption(mug).orElseThrow().price()).isEqualTo(Money.of(500));
  }

  @Test
  void laterCouponFollowsTheLinesPrice() {
    order = engine.orders().place(mugsAt(1_500)).orElseThrow().id();

    engine.orders().claimCoupon(order, tenPercent()).orElseThrow();
    assertThat(amountDue()).isEqualTo(2_700);
    engine.orders().removeCoupon(order).orElseThrow();
    assertThat(amountDue()).isEqualTo(3_000);
  }

  @Test
  void exchangedUnitKeepsTheValueOfTheLinesPrice() {
    ProductOptionId cup = option(900, 1);
    order = engine.orders().checkout(mugsAt(1_500)).orElseThrow().id();

    engine.orders().exchange(order, ReturnedItem.toStock(mug, 1), cup, "k").orElseThrow();

    List<ReturnedItem> returned = List.of(ReturnedItem.toStock(cup, 1));
    assertThat(
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(returned), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(1_500));
  }

  @Test
  void priceMayBeZeroButNotNegativeOrTooHigh() {
    assertThat(engine.orders().place(mugsAt(0)).orElseThrow().status()).isEqualTo(OrderStatus.PAID);
    assertBadArgument(() -> mugsAt(-1), "unitPrice", "-1");
    assertRejected(
        () -> engine.orders().place(mugsAt(Long.MAX_VALUE)),
        new AmountOutOfRange("total of the order", Money.of(Long.MAX_VALUE)));
  }

  @Test
  void twoPricesForOneOptionAdviseTwoOptions() {
    Money price = Money.of(700);

    assertBadArgument(() -> mugsAt(600).itemAtPrice(mug, 1, price), "optionId", "two options");
    assertBadArgument(() -> mugsAt(600).item(mug, 1), "optionId", "two options");
    assertBadArgument(
        () -> cart(ada, mug, 1).itemAtPrice(mug, 1, price), "optionId", "two options");
    assertThat(engine.orders().quote(mugsAt(700).itemAtPrice(mug, 1, price)).paymentAmount())
        .isEqualTo(Money.of(2_100));
  }

  @Test
  void priceBelongsToTheKey() {
    engine.orders().place(mugsAt(500), "k").orElseThrow();

    assertThat(engine.orders().place(mugsAt(500), "k").wasReplayed()).isTrue();
    assertRejected(() -> engine.orders().place(mugsAt(501), "k"), new KeyReused("k"));
    assertRejected(() -> engine.orders().place(cart(ada, mug, 2), "k"), new KeyReused("k"));
  }
}
