package io.orderingengine.manual.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import io.orderingengine.value.SearchText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/integrations/recipes.md that limit and erase guests. */
@ExtendWith(OrderingEngineExtension.class)
final class GuestRecipeTest {
  private static final String ADA = "ada@example.com";

  private static final NewCoupon WELCOME = NewCoupon.percent(10, 1);

  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final Checkout cart;
  private final CouponId sample;

  GuestRecipeTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    sample = engine.coupons().create(WELCOME).orElseThrow().id();
    ProductOptionId mug = shop.product("Mug", 1_000, 20).id();
    cart = Checkout.byVisitor().item(mug, 1).metadata("address", "12 Mill Road");
  }

  // tag::welcome[]
  String welcomeId(String email) {
    byte[] address = SearchText.trim(email).toLowerCase(Locale.ROOT).getBytes(UTF_8);
    return "welcome-" + UUID.nameUUIDFromBytes(address);
  }

  /** Returns the coupon to quote: the address's own after its first order, and else the sample. */
  CouponId welcomeCouponOf(String email) {
    return engine.coupons().findByExternalId(welcomeId(email)).map(Coupon::id).orElse(sample);
  }

  Outcome<Order> placeWithWelcome(Checkout cart, String email, String key) {
    List<Rejection> problems = orders.quotePlace(cart.claimCoupon(sample)).problems();
    if (!problems.isEmpty() && welcomeCouponOf(email).equals(sample)) {
      return Outcome.rejected(problems.get(0));
    }
    var unused = engine.coupons().create(WELCOME.externalId(welcomeId(email))); // may exist
    return orders.place(cart.claimCoupon(welcomeCouponOf(email)), key);
  }

  // end::welcome[]

  // tag::usersWith[]
  /** Returns the account and the guests with this email address, in any case. */
  List<UserId> usersWith(String email) {
    return engine.users().searchByEmail(email, 1_000).stream().map(User::id).toList();
  }

  // end::usersWith[]

  private Checkout inNewSession(String email) {
    NewUser guest = NewUser.named("Ada").email(email).externalId("guest:" + UUID.randomUUID());
    return cart.user(engine.users().register(guest).orElseThrow().id());
  }

  private Outcome<Order> welcome(String email) {
    return placeWithWelcome(inNewSession(email), email, UUID.randomUUID().toString());
  }

  @Test
  void sharedCouponWorksAgainInEachSession() {
    CouponId code = engine.coupons().create(NewCoupon.percent(10, 500)).orElseThrow().id();
    orders.place(inNewSession(ADA).claimCoupon(code)).orElseThrow();
    assertThat(orders.place(inNewSession(ADA).claimCoupon(code)).isAccepted()).isTrue();
  }

  @Test
  void addressGetsItsCouponOnceInAllSessions() {
    List<Order> placed = shop.race(10).run(unused -> welcome(ADA)).values(Order.class);
    assertThat(placed).map(Order::toPay).containsExactly(Money.of(900));
    shop.payByCard(placed.get(0).id());

    assertThat(welcome(" Ada@Example.com").rejection()).containsInstanceOf(CouponSoldOut.class);
    assertThat(welcome("bob@example.com").isAccepted()).isTrue();
  }

  @Test
  void rejectedExpiredAndReplacedOrdersLeaveTheCouponUsable() {
    Checkout welcomed = inNewSession(ADA);
    assertThat(placeWithWelcome(welcomed.expectPayment(Money.ZERO), ADA, "a").isAccepted())
        .isFalse();
    placeWithWelcome(welcomed, ADA, "b").orElseThrow();
    shop.clock().advance(Duration.ofHours(1));
    shop.runMaintenance();

    Order asGuest = welcome(ADA).orElseThrow();
    Checkout loggedIn =
        welcomed.user(shop.user("Ada", 0).id()).replacingOrderOf(asGuest.userId(), asGuest.id());
    assertThat(placeWithWelcome(loggedIn, ADA, "c").orElseThrow().toPay()).isEqualTo(Money.of(900));
  }

  @Test
  void guestsAreErasedSeparatelyFromTheAccount() {
    UserId account = engine.users().register(NewUser.named("Ada").email(ADA)).orElseThrow().id();
    OrderId asGuest = welcome(ADA).orElseThrow().id();
    OrderId ofNada = orders.place(inNewSession("n" + ADA)).orElseThrow().id();
    engine.users().erase(account).orElseThrow();
    assertThat(orders.metadata(asGuest)).containsKey("address");

    orders.cancel(asGuest).orElseThrow();
    usersWith(ADA).forEach(user -> engine.users().erase(user).orElseThrow());
    engine.coupons().changeExternalId(welcomeCouponOf(ADA), null).orElseThrow();

    assertThat(orders.metadata(asGuest)).isEmpty();
    assertThat(orders.metadata(ofNada)).containsKey("address");
    assertThat(usersWith(ADA)).isEmpty();
  }

  @Test
  void quotesAndRejectedOrdersCreateNoCoupon() {
    assertThat(orders.quotePlace(cart.claimCoupon(welcomeCouponOf(ADA))).couponDiscount())
        .isEqualTo(Money.of(100));
    ProductOptionId soldOut = shop.product("Cup", 1_000, 0).id();
    assertThat(placeWithWelcome(inNewSession(ADA).item(soldOut, 1), ADA, "k").rejection())
        .containsInstanceOf(OutOfStock.class);

    assertThat(engine.coupons().page(PageRequest.newestFirst(9)).items())
        .map(Coupon::id)
        .containsExactly(sample);
  }

  @Test
  void doubleClickIsOneOrderAndTheSameUsersSecondOrderIsRejected() {
    Checkout own = inNewSession(ADA);
    Order first = placeWithWelcome(own, ADA, "k").orElseThrow();

    assertThat(placeWithWelcome(own, ADA, "k").orElseThrow().id()).isEqualTo(first.id());
    assertThat(placeWithWelcome(own, ADA, "next").rejection())
        .containsInstanceOf(CouponAlreadyUsed.class);
  }
}
