package io.orderingengine.contract.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.PaymentAmountChanged;
import io.orderingengine.order.RemainderUnpaid;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a checkout either applies or rejects each amount in the cart, and never silently
 * ignores one.
 */
abstract class CartAmountsContract extends StoreContract {
  private static final Money ENGRAVING = Money.of(500);
  private static final Money TAX = Money.of(320);

  private UserId ada;
  private ProductOptionId mug;
  private Checkout cart;

  @BeforeEach
  void fill() {
    ada = user(20_000);
    mug = option(4_000, 9);
    cart = cart(ada, mug, 1);
  }

  private Order buy(Checkout checkout) {
    return engine.orders().checkout(checkout).orElseThrow();
  }

  @Test
  void checkoutIsRejectedIfOnlyPartIsPaidFromBalance() {
    for (long part : new long[] {500, 3_999, 0}) {
      Checkout fromBalance = cart.fromBalance(Money.of(part));
      assertThat(engine.orders().checkout(fromBalance).rejection())
          .hasValueSatisfying(reason -> assertThat(reason.message()).contains("place"));
      assertRejected(
          () -> engine.orders().checkout(fromBalance),
          new RemainderUnpaid(Money.of(4_000), Money.of(part)));
    }
    assertThat(buy(cart.fromBalance(Money.of(4_000))).paymentAmount()).isEqualTo(Money.of(4_000));
    assertThat(balance(ada)).isEqualTo(16_000);
  }

  @Test
  void repeatedChargesDiscountsAndFeesAreSummed() {
    Checkout all =
        Checkout.by(ada)
            .item(mug, 1)
            .addCharge(mug, ENGRAVING)
            .addCharge(mug, TAX)
            .addDiscount(mug, Money.of(1))
            .addDiscount(mug, Money.of(2))
            .addDiscount(Money.of(10))
            .addDiscount(Money.of(20))
            .addFee(Money.of(100))
            .addFee(Money.of(200));
    Order order = buy(all);
    assertThat(order.items().get(0).charge()).isEqualTo(Money.of(820));
    assertThat(order.discountAmount()).isEqualTo(Money.of(33));
    assertThat(order.feeAmount()).isEqualTo(Money.of(300));

    Money most = Money.of(Long.MAX_VALUE);
    assertBadArgument(() -> all.addCharge(mug, most), "charge", "64 bits");
    assertBadArgument(() -> all.addDiscount(mug, most), "discount", "64 bits");
    assertBadArgument(() -> all.addDiscount(most), "discount", "64 bits");
    assertBadArgument(() -> all.addFee(most), "fee", "64 bits");
  }

  @Test
  void secondCouponReplacesTheFirst() {
    IssuedCouponId first = issued(ada, 5);
    Checkout both = cart.coupon(first).coupon(issued(ada, 7));
    assertThat(buy(both).discountAmount()).isEqualTo(Money.of(7));
    assertThat(buy(cart.coupon(first).coupon(first)).discountAmount()).isEqualTo(Money.of(5));
  }

  /**
   * Stored keys exist for carts whose replaced coupon and partial balance amount were ignored.
   * Their fingerprints omit both.
   */
  @Test
  void retryReturnsOriginalOrderIfStoredKeyOmitsIgnoredAmounts() {
    IssuedCouponId dropped = issued(ada, 5);
    IssuedCouponId used = issued(ada, 7);
    Checkout taxed = cart.addCharge(mug, TAX);
    Order order = engine.orders().checkout(taxed.coupon(used), "k").orElseThrow();
    Checkout retry = taxed.coupon(dropped).coupon(used).fromBalance(Money.of(500));
    assertThat(engine.orders().checkout(retry, "k").orElseThrow()).isEqualTo(order);
  }

  @Test
  void expectedPaymentIsComparedWithDiscountedTotal() {
    Checkout cheaper = cart.coupon(issued(ada, 300)).addDiscount(Money.of(200)).addFee(TAX);
    Money shown = Money.of(3_820);
    Money gross = Money.of(4_320);
    assertRejected(
        () -> engine.orders().checkout(cheaper.expectPayment(gross)),
        new PaymentAmountChanged(gross, shown));
    Checkout fromBalance = cheaper.fromBalance(Money.of(20));
    Order order = engine.orders().place(fromBalance.expectPayment(shown), "k").orElseThrow();
    assertThat(order.paymentAmount()).isEqualTo(shown);
    assertRejected(
        () -> engine.orders().place(fromBalance.expectPayment(gross), "k"), new KeyReused("k"));
    assertBadArgument(() -> cart.expectPayment(Money.of(-1)), "expectedPayment", "-1");
  }

  @Test
  void discountIsSharedExactlyIfItsProductWithAPriceExceeds63Bits() {
    Checkout cart =
        cart(user(0), option(4_000_000_000L, 1), 1)
            .item(option(4_000_000_000L, 1), 1)
            .addDiscount(Money.of(3_000_000_000L));
    assertThat(engine.orders().place(cart).orElseThrow().items())
        .extracting(item -> item.discountShare())
        .containsOnly(Money.of(1_500_000_000L));
  }
}
