package io.orderingengine.contract.coupons;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductNotFound;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotApplicable;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Quote;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests coupons that are for certain products, or for all others. */
abstract class CouponProductsContract extends StoreContract {
  private UserId ada;
  private ProductOptionId shoes;
  private ProductOptionId socks;

  @BeforeEach
  void stock() {
    ada = user(100_000);
    shoes = option(5_000, 20);
    socks = option(500, 20);
  }

  private ProductId product(ProductOptionId option) {
    return engine.catalog().findOption(option).orElseThrow().productId();
  }

  private CouponId forShoes(NewCoupon coupon) {
    return engine.coupons().create(coupon.forProducts(List.of(product(shoes)))).orElseThrow().id();
  }

  private IssuedCouponId held(CouponId coupon) {
    return engine.coupons().issue(coupon, ada).orElseThrow().id();
  }

  private Checkout both() {
    return cart(ada, shoes, 1).item(socks, 1);
  }

  private static List<Long> shares(Order order) {
    return order.items().stream().map(item -> item.discountShare().amount()).toList();
  }

  @Test
  @Tag("storage")
  void onlyEligibleLinesGetAShare() {
    Checkout cart = both().coupon(held(forShoes(NewCoupon.percent(20, 1))));
    reopen();

    Quote quote = engine.orders().quote(cart);
    Order order = engine.orders().checkout(cart).orElseThrow();

    assertThat(quote.couponDiscount()).isEqualTo(Money.of(1_000));
    assertThat(shares(order)).containsExactly(1_000L, 0L);
    assertThat(
            engine
                .orders()
                .grantRefund(
                    order.id(), NewRefund.empty().item(ReturnedItem.toStock(socks, 1)), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(500));
  }

  @Test
  void excludedProductsPayInFullAndLaterProductsAreDiscounted() {
    NewCoupon tenth = NewCoupon.percent(10, 1).exceptProducts(List.of(product(socks)));
    CouponId coupon = engine.coupons().create(tenth).orElseThrow().id();
    Checkout cart = both().item(option(300, 1), 1).claimCoupon(coupon);

    assertThat(shares(engine.orders().checkout(cart).orElseThrow())).containsExactly(500L, 0L, 30L);
  }

  @Test
  void newOptionOfAListedProductIsEligible() {
    CouponId coupon = forShoes(NewCoupon.percent(10, 1));
    ProductOptionId wide =
        engine
            .catalog()
            .addOption(product(shoes), NewProductOption.of("wide", Money.of(6_000), 1))
            .orElseThrow()
            .id();

    Order order = engine.orders().checkout(cart(ada, wide, 1).claimCoupon(coupon)).orElseThrow();

    assertThat(shares(order)).containsExactly(600L);
  }

  @Test
  void fixedDiscountIsAtMostWhatTheEligibleLinesStillCost() {
    Checkout cart =
        both().addDiscount(shoes, Money.of(3_500)).addDiscount(Money.of(400)).addFee(Money.of(70));

    Order order =
        engine
            .orders()
            .checkout(cart.claimCoupon(forShoes(NewCoupon.of(Money.of(9_000), 1))))
            .orElseThrow();

    assertThat(shares(order)).containsExactly(5_000L, 100L);
    assertThat(order.paymentAmount()).isEqualTo(Money.of(470));
  }

  /** Rounding each discount separately would give both to the shoes. */
  @Test
  void discountsAreRoundedTogetherIfOnlyFreeLinesAreExcluded() {
    ProductOptionId gift = option(300, 1);
    NewCoupon five = NewCoupon.of(Money.of(5), 1).exceptProducts(List.of(product(gift)));
    CouponId coupon = engine.coupons().create(five).orElseThrow().id();
    Checkout cart = both().itemAtPrice(gift, 1, Money.ZERO).addDiscount(Money.of(5));

    assertThat(shares(engine.orders().checkout(cart.claimCoupon(coupon)).orElseThrow()))
        .containsExactly(9L, 1L, 0L);
  }

  @Test
  void sharesOfHugeAmountsAreExact() {
    long unit = 1_000_000_000_000_000L;
    Checkout cart =
        Checkout.by(ada)
            .itemAtPrice(shoes, 3, Money.of(100 * unit))
            .itemAtPrice(socks, 1, Money.of(100 * unit))
            .addDiscount(Money.of(40 * unit + 4))
            .claimCoupon(forShoes(NewCoupon.percent(50, 1)));

    assertThat(shares(engine.orders().place(cart).orElseThrow()))
        .containsExactly(165 * unit + 1, 10 * unit + 1);
  }

  @Test
  void minimumOrderCountsAllGoods() {
    IssuedCouponId coupon = held(forShoes(NewCoupon.percent(20, 1).minimumOrder(Money.of(5_500))));

    assertRejected(
        () -> engine.orders().checkout(cart(ada, shoes, 1).coupon(coupon)),
        new BelowMinimumOrder(coupon, Money.of(5_500), Money.of(5_000)));
    assertThat(shares(engine.orders().checkout(both().coupon(coupon)).orElseThrow()))
        .containsExactly(1_000L, 0L);
  }

  @Test
  void orderWithoutAnEligibleItemIsRejectedAndKeepsTheCoupon() {
    CouponId coupon = forShoes(NewCoupon.percent(20, 1).minimumOrder(Money.of(1_000)));
    IssuedCouponId mine = held(coupon);
    Checkout cart = cart(ada, socks, 1);
    OrderId unpaid = engine.orders().place(cart).orElseThrow().id();
    var rejection = new CouponNotApplicable(mine, coupon);

    assertThat(engine.orders().quote(cart.coupon(mine)).problems()).containsExactly(rejection);
    assertRejected(() -> engine.orders().checkout(cart.coupon(mine)), rejection);
    assertRejected(() -> engine.orders().place(cart.claimCoupon(coupon)), rejection);
    assertRejected(() -> engine.orders().place(cart.coupon(mine).replacing(unpaid)), rejection);
    assertRejected(() -> engine.orders().applyCoupon(unpaid, mine), rejection);
    assertRejected(() -> engine.orders().claimCoupon(unpaid, coupon), rejection);
    assertRejected(() -> engine.orders().payWithCoupon(unpaid, mine, "pay"), rejection);
  }

  @Test
  void quoteWithAnUnknownItemDoesNotBlameTheCoupon() {
    var unknown = ProductOptionId.of(987_654_321);
    Checkout cart =
        Checkout.byVisitor().item(unknown, 1).claimCoupon(forShoes(NewCoupon.percent(5, 1)));

    assertThat(engine.orders().quote(cart).problems())
        .containsExactly(new ProductOptionNotFound(unknown));
  }

  @Test
  @Tag("storage")
  void eachChangeOfCouponReplacesTheEarlierShares() {
    OrderId id =
        engine
            .orders()
            .place(both().claimCoupon(forShoes(NewCoupon.percent(20, 1))))
            .orElseThrow()
            .id();
    NewCoupon others = NewCoupon.percent(50, 1).exceptProducts(List.of(product(shoes)));
    CouponId second = engine.coupons().create(others).orElseThrow().id();
    IssuedCouponId third = held(forShoes(NewCoupon.of(Money.of(70), 1)));

    assertThat(shares(engine.orders().claimCoupon(id, second).orElseThrow()))
        .containsExactly(0L, 250L);
    assertThat(shares(engine.orders().removeCoupon(id).orElseThrow())).containsExactly(0L, 0L);
    assertThat(shares(engine.orders().payWithCoupon(id, third, "pay").orElseThrow()))
        .containsExactly(70L, 0L);
    assertThat(balance(ada)).isEqualTo(100_000 - 5_430);
  }

  @Test
  void cartThatReplacesAnOrderPricesItsCodeAgain() {
    CouponId coupon = forShoes(NewCoupon.percent(20, 1));
    OrderId first = engine.orders().place(both().claimCoupon(coupon)).orElseThrow().id();
    Checkout more = cart(ada, socks, 3).item(shoes, 2).claimCoupon(coupon).replacing(first);

    assertThat(engine.orders().quote(more).couponDiscount()).isEqualTo(Money.of(2_000));
    assertThat(shares(engine.orders().place(more).orElseThrow())).containsExactly(0L, 2_000L);
  }

  @Test
  @Tag("storage")
  void termsAndProductsAreReadBack() {
    List<ProductId> listed = List.of(product(socks), product(shoes), product(socks));
    for (NewCoupon coupon :
        List.of(
            NewCoupon.percent(100, 1).atMost(Money.of(7)).forProducts(listed),
            NewCoupon.of(Money.of(5), 1)
                .minimumOrder(Money.of(Long.MAX_VALUE))
                .exceptProducts(listed),
            NewCoupon.withoutDiscount(1).forProducts(listed),
            NewCoupon.percent(1, 1).exceptProducts(List.of()))) {
      Coupon created = engine.coupons().create(coupon).orElseThrow();

      assertThat(engine.coupons().find(created.id()).orElseThrow().terms())
          .isEqualTo(coupon.terms());
      assertThat(engine.coupons().products(created.id())).contains(coupon.products());
    }
    assertThat(engine.coupons().products(coupon(1, 1))).contains(CouponProducts.ALL);
    assertThat(engine.coupons().products(CouponId.of(987_654_321))).isEmpty();
  }

  @Test
  void keyCoversTheProductsInAnySequence() {
    NewCoupon plain = NewCoupon.percent(5, 1);
    List<ProductId> listed = List.of(product(shoes), product(socks));
    Coupon created = engine.coupons().create(plain.forProducts(listed), "k").orElseThrow();

    assertThat(
            engine
                .coupons()
                .create(plain.forProducts(List.of(listed.get(1), listed.get(0))), "k")
                .orElseThrow())
        .isEqualTo(created);
    for (NewCoupon other :
        List.of(plain, plain.exceptProducts(listed), plain.forProducts(listed.subList(0, 1)))) {
      assertThat(engine.coupons().create(other, "k").rejection())
          .containsInstanceOf(KeyReused.class);
    }
  }

  @Test
  void listHasUpToAThousandExistingProducts() {
    List<ProductId> all =
        LongStream.rangeClosed(0, CouponProducts.MAX_IDS)
            .mapToObj(i -> NewProduct.named("Mug", Money.of(1), 1))
            .map(mug -> engine.catalog().add(mug).orElseThrow().id())
            .toList();
    NewCoupon plain = NewCoupon.percent(5, 1);
    NewCoupon longest = plain.forProducts(all.subList(1, all.size()));
    var unknown = ProductId.of(987_654_321);

    assertThat(engine.coupons().products(engine.coupons().create(longest).orElseThrow().id()))
        .contains(longest.products());
    assertBadArgument(() -> plain.exceptProducts(all), "products", "1001");
    assertBadArgument(() -> plain.forProducts(List.of()), "products", "0");
    assertBadArgument(() -> longest.exceptProducts(List.of(unknown)), "products", "already set");
    assertRejected(
        () -> engine.coupons().create(plain.forProducts(List.of(all.get(0), unknown))),
        new ProductNotFound(unknown));
  }
}
