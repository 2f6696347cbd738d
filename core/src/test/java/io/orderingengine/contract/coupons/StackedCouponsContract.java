package io.orderingengine.contract.coupons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotStackable;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderCoupon;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Quote;
import io.orderingengine.order.QuoteCoupon;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests orders with several coupons. The cart has a coat for 80,000 and socks for 20,000, with 20%
 * off coats, 5,000 off from 100,000, and free delivery.
 */
abstract class StackedCouponsContract extends AbstractInvoiceContract {
  private ProductOptionId coat;
  private ProductOptionId socks;
  private CouponId coats;
  private CouponId fixed;
  private CouponId delivery;
  private IssuedCouponId held;

  @BeforeEach
  void createCoupons() {
    coat = option(80_000, 9);
    socks = option(20_000, 9);
    ProductId product = engine.catalog().findOption(coat).orElseThrow().productId();
    // The ids run against the levels.
    delivery = create(NewCoupon.withoutDiscount(5).stackLevel(3));
    fixed = create(NewCoupon.of(Money.of(5_000), 5).minimumOrder(Money.of(100_000)).stackLevel(2));
    coats = create(NewCoupon.percent(20, 5).forProducts(List.of(product)).stackLevel(1));
    held = engine.coupons().issue(fixed, ada).orElseThrow().id();
  }

  private CouponId create(NewCoupon coupon) {
    return engine.coupons().create(coupon).orElseThrow().id();
  }

  private Checkout goods() {
    return cart(ada, coat, 1).item(socks, 1);
  }

  private Checkout stacked() {
    return goods().addClaimedCoupon(delivery).addCoupon(held).addClaimedCoupon(coats);
  }

  private Order placeCart(Checkout cart) {
    Order placed = engine.orders().place(cart).orElseThrow();
    order = placed.id();
    return placed;
  }

  private List<OrderCoupon> coupons() {
    return engine.orders().details(order).orElseThrow().coupons();
  }

  private List<Long> remaining() {
    return Stream.of(coats, fixed, delivery)
        .map(id -> engine.coupons().find(id).orElseThrow().remaining())
        .toList();
  }

  private List<CouponId> usable() {
    return engine.coupons().issuedTo(ada, IssuedCouponStatus.ISSUED, PAGE).items().stream()
        .map(IssuedCoupon::couponId)
        .toList();
  }

  private List<OrderId> ordersWith(CouponId coupon) {
    return ids(engine.orders().page(OrderQuery.all().withCoupon(coupon), PAGE));
  }

  @Test
  @Tag("storage")
  void eachCouponDiscountsWhatTheLowerLevelsHaveLeft() {
    Order placed = placeCart(stacked());
    reopen();

    assertThat(placed.paymentAmount()).isEqualTo(Money.of(79_000));
    assertThat(placed.items())
        .extracting(item -> item.discountShare().amount())
        .containsExactly(19_810L, 1_190L);
    assertThat(coupons())
        .extracting(OrderCoupon::couponId, each -> each.discount().amount())
        .containsExactly(tuple(coats, 16_000L), tuple(fixed, 5_000L), tuple(delivery, 0L));
    assertThat(placed.issuedCouponId()).isEqualTo(coupons().get(0).issuedCouponId());
    assertThat(engine.coupons().find(fixed).orElseThrow().terms().stackLevel()).isEqualTo(2);
    assertThat(usable()).isEmpty();
    assertThat(List.of(coats, fixed, delivery)).map(this::ordersWith).containsOnly(List.of(order));
  }

  @Test
  void everySequenceOfCallsGivesOneCartAndOnePrice() {
    List<UnaryOperator<Checkout>> calls =
        List.of(
            cart -> cart.addCoupon(held),
            cart -> cart.addClaimedCoupon(coats),
            cart -> cart.addClaimedCoupon(delivery));
    Order first = engine.orders().place(stacked(), "k").orElseThrow();
    for (String sequence : List.of("012", "021", "102", "120", "201", "210", "2210")) {
      Checkout cart = goods();
      for (int i = 0; i < sequence.length(); i++) {
        cart = calls.get(sequence.charAt(i) - '0').apply(cart);
      }
      assertThat(cart).isEqualTo(stacked());
      assertThat(engine.orders().place(cart, "k").orElseThrow()).isEqualTo(first);
    }
    assertRejected(
        () -> engine.orders().place(stacked().removeCoupon(held), "k"), new KeyReused("k"));
    assertRejected(
        () -> engine.orders().place(stacked().removeClaimedCoupon(coats), "k"), new KeyReused("k"));
  }

  @Test
  void percentagesNeverAddUpAndNoTotalIsNegative() {
    CouponId half = create(NewCoupon.percent(50, 1).stackLevel(4));
    Checkout cart =
        cart(ada, mug, 2)
            .addClaimedCoupon(half)
            .addClaimedCoupon(create(NewCoupon.percent(50, 1).stackLevel(5)));
    assertThat(engine.orders().quotePlace(cart).paymentAmount()).isEqualTo(Money.of(250));

    Checkout more = cart.addFee(Money.of(90));
    for (int level : List.of(6, 7)) {
      more = more.addClaimedCoupon(create(NewCoupon.of(Money.of(900), 1).stackLevel(level)));
    }

    assertThat(placeCart(more).paymentAmount()).isEqualTo(Money.of(90));
    assertThat(coupons())
        .map(each -> each.discount().amount())
        .containsExactly(500L, 250L, 250L, 0L);
  }

  @Test
  void couponsWithoutALevelOrWithTheSameOneAreNotCombined() {
    CouponId alone = create(NewCoupon.of(Money.of(100), 1));
    CouponId rival = create(NewCoupon.of(Money.of(100), 1).stackLevel(1));

    assertRejected(
        () -> engine.orders().place(stacked().addClaimedCoupon(alone)),
        new CouponNotStackable(alone));
    assertRejected(
        () -> engine.orders().place(stacked().addClaimedCoupon(fixed)),
        new CouponNotStackable(fixed));
    Quote quote = engine.orders().quotePlace(stacked().addClaimedCoupon(rival));
    assertThat(quote.problems())
        .containsExactly(new CouponNotStackable(coats), new CouponNotStackable(rival));
    assertThat(quote.couponDiscount()).isEqualTo(Money.of(5_000));
  }

  @Test
  void oneUnusableCouponRejectsTheOrderAndTheQuoteNamesIt() {
    Checkout withoutSocks = stacked().changeQuantity(socks, 0);
    var tooSmall = new BelowMinimumOrder(held, Money.of(100_000), Money.of(80_000));

    assertRejected(() -> engine.orders().place(withoutSocks), tooSmall);
    assertThat(engine.orders().quotePlace(withoutSocks).coupons())
        .containsExactly(
            new QuoteCoupon(null, coats, Money.of(16_000), null),
            new QuoteCoupon(held, fixed, Money.ZERO, tooSmall),
            new QuoteCoupon(null, delivery, Money.ZERO, null));
  }

  @Test
  void quoteTellsNothingAboutAnotherCustomersCoupon() {
    Checkout bobs = stacked().user(user(0));

    assertThat(engine.orders().quotePlace(bobs).coupons())
        .contains(new QuoteCoupon(held, null, Money.ZERO, new IssuedCouponNotFound(held)));
  }

  @Test
  void callsForASingleCouponStillReplaceItButRefuseACartWithSeveral() {
    assertThat(goods().coupon(held).claimCoupon(coats)).isEqualTo(goods().addClaimedCoupon(coats));
    assertBadArgument(() -> placeCart(stacked().claimCoupon(coats)), "coupons", "addCoupon");
    assertBadArgument(
        () -> assertThat(stacked().issuedCouponId()).isNull(), "coupons", "issuedCouponIds");
    assertBadArgument(
        () ->
            placeCart(
                LongStream.rangeClosed(1, 11)
                    .mapToObj(CouponId::of)
                    .reduce(goods(), Checkout::addClaimedCoupon, (one, other) -> one)),
        "coupons",
        "10");
  }

  @Test
  @Tag("storage")
  void expiryReleasesTheCodesAndRestoresTheHeldCoupon() {
    placeCart(stacked());
    assertThat(remaining()).containsExactly(4L, 4L, 4L);
    clock.advance(UNPAID_FOR);

    expire(engine);

    assertThat(remaining()).containsExactly(5L, 4L, 5L);
    assertThat(usable()).containsExactly(fixed);
    assertThat(placeCart(stacked()).paymentAmount()).isEqualTo(Money.of(79_000));
  }

  @Test
  @Tag("storage")
  void editKeepsAllCouponsAndTheCancellationReturnsThem() {
    placeCart(stacked());
    received("c", 79_000);
    List<OrderCoupon> before = coupons();
    Order waiting =
        engine
            .orders()
            .edit(order, NewEdit.empty().remove(socks, 1).add(coat, 1), "k")
            .orElseThrow();
    assertThat(waiting.toPay()).isEqualTo(Money.of(80_000 - 18_810));
    received("d", 61_190);
    assertThat(coupons()).isEqualTo(before);
    engine.orders().edit(order, NewEdit.empty().add(socks, 1), "pending").orElseThrow();

    cancel();

    assertThat(usable()).containsExactlyInAnyOrder(coats, fixed, delivery);
    assertThat(remaining()).containsExactly(4L, 4L, 4L);
  }

  @Test
  @Tag("storage")
  void returnCouponGivesAllBackOnce() {
    placeCart(stacked());
    received("c", 79_000);
    engine.orders().ship(order).orElseThrow();
    NewRefund all =
        NewRefund.empty().item(ReturnedItem.toStock(coat, 1)).item(ReturnedItem.toStock(socks, 1));
    engine.orders().grantRefund(order, all, "return").orElseThrow();
    OrderId returned = engine.orders().returnCoupon(order).orElseThrow().id();
    assertThat(coupons()).isEmpty();
    placeCart(stacked());

    engine.orders().returnCoupon(returned).orElseThrow();

    assertThat(usable()).isEmpty();
    assertThat(ordersWith(delivery)).containsExactly(order);
  }

  @Test
  @Tag("storage")
  void replacementKeepsTheCodesThatItUsesAndReleasesTheOthers() {
    placeCart(stacked());
    var several = new CouponNotChangeable(order, CouponNotChangeable.Cause.SEVERAL_COUPONS);
    assertRejected(() -> engine.orders().removeCoupon(order), several);
    engine.coupons().stopIssuing(delivery).orElseThrow();

    placeCart(stacked().removeClaimedCoupon(coats).replacing(order));

    assertThat(coupons()).map(OrderCoupon::couponId).containsExactly(fixed, delivery);
    assertThat(remaining().get(0)).isEqualTo(5);
    assertThat(usable()).isEmpty();
  }

  @Test
  void noCouponOfAStackCanTakeThePlaceOfTheOthers() {
    placeCart(stacked());
    var several = new CouponNotChangeable(order, CouponNotChangeable.Cause.SEVERAL_COUPONS);

    for (OrderCoupon own : coupons()) {
      assertRejected(() -> engine.orders().applyCoupon(order, own.issuedCouponId()), several);
    }
  }

  @Test
  void codeThatIsNoLongerIssuedKeepsItsPlaceInTheQuote() {
    engine.coupons().stopIssuing(delivery).orElseThrow();

    assertThat(engine.orders().quotePlace(stacked()).coupons())
        .map(QuoteCoupon::couponId)
        .containsExactly(coats, fixed, delivery);
  }

  @Test
  @Tag("storage")
  void couponThatIsSpentMeanwhileSpendsNoOther() {
    try (OrderingEngine slow = overtakenBy(() -> placeCart(goods().coupon(held)))) {
      assertThat(slow.orders().place(stacked()).rejection()).contains(new CouponAlreadyUsed(held));
    }
    assertThat(remaining()).containsExactly(5L, 4L, 5L);
  }

  @Test
  @Tag("storage")
  void rushSpendsNoCodeTooOften() {
    List<UserId> users = IntStream.range(0, 12).mapToObj(i -> user(0)).toList();

    List<Boolean> accepted =
        ConcurrentCallers.run(
            users.size(),
            i ->
                engine
                    .orders()
                    .place(
                        cart(users.get(i), coat, 1)
                            .addClaimedCoupon(coats)
                            .addClaimedCoupon(delivery))
                    .isAccepted());

    assertThat(accepted).filteredOn(Boolean::booleanValue).hasSize(5);
    assertThat(remaining()).containsExactly(0L, 4L, 0L);
    assertThat(StoreInvariants.rows(store.queries(), Table.STACKED_COUPONS)).hasSize(10);
  }

  @Test
  @Tag("storage")
  void searchPagesThroughOrdersThatHaveTheCouponAtAnyLevel() {
    List<OrderId> expected = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      clock.advance(Duration.ofSeconds(1));
      Checkout cart = cart(user(0), coat, 1).addClaimedCoupon(delivery);
      expected.add(placeCart(i % 2 == 0 ? cart.addClaimedCoupon(coats) : cart).id());
    }
    OrderQuery query = OrderQuery.all().withCoupon(delivery);
    Page<Order> first = engine.orders().page(query, PageRequest.oldestFirst(3));

    assertThat(ids(first)).isEqualTo(expected.subList(0, 3));
    assertThat(ids(engine.orders().page(query, first.next().orElseThrow())))
        .isEqualTo(expected.subList(3, 5));
  }

  @Test
  void singleCouponShowsItsOwnDiscount() {
    CouponId alone = create(NewCoupon.of(Money.of(100), 1));
    order =
        engine
            .orders()
            .checkout(
                cart(ada, mug, 2)
                    .addDiscount(mug, Money.of(30))
                    .addDiscount(Money.of(7))
                    .claimCoupon(alone))
            .orElseThrow()
            .id();

    assertThat(coupons())
        .containsExactly(new OrderCoupon(current().issuedCouponId(), alone, Money.of(100)));
  }
}
