package io.orderingengine.examples.shop.checkout;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.CANCELLED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.RaceReport;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.RejectedException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what the sequences leave out: races, scarce stock, and rejections. */
@ExtendWith(OrderingEngineExtension.class)
final class CheckoutFlowTest {
  private final TestShop shop;
  private final Orders orders;
  private final ProductOption lastMug;
  private final ProductOption plate;
  private final CheckoutFlow flow;
  private @Nullable UserId loggedIn;
  private Cart cart;

  CheckoutFlowTest(TestShop shop) {
    this.shop = shop;
    orders = shop.engine().orders();
    lastMug = shop.product("Mug", 30_00, 1);
    plate = shop.product("Plate", 10_00, 50);
    flow = new CheckoutFlow(shop.engine(), items -> items.addFee(Money.of(4_00)), order -> false);
    CouponId once = shop.engine().coupons().create(NewCoupon.percent(10, 1)).orElseThrow().id();
    cart = Cart.empty(null).with(Checkout.byVisitor().item(lastMug.id(), 1).claimCoupon(once));
  }

  @Test
  void concurrentClicksOnSeveralServersShowOneOrder() {
    OrderForm form = form("Ada");
    Cart saved = cart;

    RaceReport race =
        shop.race(8).run(anyone -> flow.submit(flow.refresh(saved, null), form).orElseThrow());

    assertThat(race.accepted()).isEqualTo(8);
    assertThat(states()).containsExactly(AWAITING_PAYMENT);
  }

  @Test
  void requestThatLostTheRaceWithOtherItemsIsOutOfDate() {
    Cart otherServer = cart.with(cart.checkout().item(plate.id(), 1));
    OrderForm otherForm = form(otherServer, "Ada");
    submit(form("Ada"));

    assertThat(flow.submit(otherServer, otherForm)).isEmpty();
    assertThat(states()).containsExactly(AWAITING_PAYMENT);
  }

  @Test
  void formOfEarlierCartWithSameItemsPlacesNothing() {
    OrderForm old = form("Ada");
    Cart next = cart.restart().with(cart.checkout());

    assertThat(flow.submit(flow.refresh(next, null), old)).isEmpty();
    assertThat(states()).isEmpty();
  }

  @Test
  void backAndLoginKeepLastUnitAndSingleUseCode() {
    Order asGuest = submit(form("Ada"));
    loggedIn = shop.user("Ada", 0).id();

    Order asCustomer = submit(form("Ada"));

    assertThat(asCustomer.userId()).isEqualTo(loggedIn);
    assertThat(asCustomer.paymentAmount()).isEqualTo(asGuest.paymentAmount());
    assertThat(states()).containsExactly(CANCELLED, AWAITING_PAYMENT);
  }

  @Test
  void newPriceNeedsConsentAndGuestKeepsLatestName() {
    OrderForm shown = form("Ada");
    shop.engine().catalog().changePrice(lastMug.id(), Money.of(31_00)).orElseThrow();

    assertThatThrownBy(() -> submit(shown)).isInstanceOf(RejectedException.class);
    submit(form("Ada Byron"));

    assertThat(shop.engine().users().search("Ada", 20))
        .extracting(User::name)
        .containsExactly("Ada Byron");
  }

  @Test
  void sessionHasLimitedNumberOfGuests() {
    var guests = new Guests(shop.engine().users());
    for (int i = 0; i < 20; i++) {
      guests.register("session", "Ada", i + "@example.org");
    }

    assertThatThrownBy(() -> guests.register("session", "Ada", "more@example.org"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(guests.register("session", "Ada", "19@Example.org"))
        .isEqualTo(guests.of("session").get(0).id());
  }

  @Test
  void rejectedCartLeavesOldOrder() {
    submit(form("Ada"));
    cart = cart.with(cart.checkout().item(plate.id(), 51));

    assertThatThrownBy(() -> submit(form("Ada"))).isInstanceOf(RejectedException.class);
    assertThat(states()).containsExactly(AWAITING_PAYMENT);
  }

  @Test
  void afterTooManyReplacementsCustomerCancelsAndOrdersAgain() {
    Order last = submit(form("Ada"));
    for (int i = 0; i < Checkout.MAX_REPLACEMENTS; i++) {
      last = submit(form("Ada"));
    }
    assertThatThrownBy(() -> submit(form("Ada"))).isInstanceOf(RejectedException.class);

    orders.cancel(last.id()).orElseThrow();

    assertThat(submit(form("Ada")).state()).isEqualTo(AWAITING_PAYMENT);
  }

  @Test
  void partialPaymentEndsCartAndLaterCancellationDoesNotBringItBack() {
    Order order = submit(form("Ada"));
    receive(order, Money.of(1_00));
    assertThat(flow.priced(flow.refresh(cart, null))).isEmpty();

    receive(order, order.toPay());
    orders.cancel(order.id()).orElseThrow();
    assertThat(flow.priced(flow.refresh(cart, null))).isEmpty();
  }

  private void receive(Order order, Money total) {
    shop.engine().payments().record(order.id(), PaymentEvent.received("bank", total)).orElseThrow();
  }

  /** Returns the form of a checkout page that is shown now. */
  private OrderForm form(String name) {
    cart = flow.refresh(cart, loggedIn);
    return form(cart, name);
  }

  private OrderForm form(Cart shown, String name) {
    Checkout priced = flow.priced(shown).orElseThrow();
    Money total = orders.quotePlace(priced).paymentAmount();
    Map<String, String> contact = Map.of("name", name, "email", "ada@example.org");
    return new OrderForm(shown.key(), CheckoutFlow.contents(priced), total, contact);
  }

  private Order submit(OrderForm form) {
    return flow.submit(flow.refresh(cart, loggedIn), form).orElseThrow();
  }

  private List<OrderState> states() {
    return orders.page(OrderQuery.all(), PageRequest.oldestFirst(50)).map(Order::state).items();
  }
}
