package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.TooManyReplacements;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/guide/storefront.md, and the recipe for guest orders. */
final class StorefrontPageTest {
  private final TestShop shop = TestShop.open(engine -> engine.events(true).metadataEvents(true));
  private final OrderingEngine engine = shop.engine();
  private final Orders orders = engine.orders();
  private final User ada = shop.user("Ada", 5_000);
  private final ProductOption mug = shop.product("Mug", 3_000, 1);
  private final ProductOption plate = shop.product("Plate", 1_000, 5);
  private final CouponId code =
      engine.coupons().create(NewCoupon.percent(10, 1)).orElseThrow().id();
  private final Session session = new Session();

  @AfterEach
  void close() {
    assertThat(engine.audit().drifts()).isEmpty();
    shop.close();
  }

  // tag::session[]
  static final class Session implements Serializable {
    private static final long serialVersionUID = 1;

    Checkout cart = Checkout.byVisitor();
    String key = UUID.randomUUID().toString(); // every order form sends it back

    void placed(Order order) {
      cart = cart.replacingOrderOf(order.userId(), order.id());
      key = "after-" + order.id();
    }
  }

  record OrderForm(String key, Money shown, String address) {}

  Quote cartPage(Session session) {
    return orders.quotePlace(session.cart);
  }

  Outcome<Order> submit(Session session, OrderForm form) {
    Checkout cart = session.cart.metadata("address", form.address());
    Outcome<Order> outcome = orders.place(cart.expectPayment(form.shown()), form.key());
    orders.forUser(cart.userId()).findByKey(session.key).ifPresent(session::placed);
    return outcome;
  }

  // end::session[]

  private OrderForm form() {
    return formFor(cartPage(session));
  }

  private OrderForm formFor(Quote quote) {
    return new OrderForm(session.key, quote.paymentAmount(), "12 Mill Road");
  }

  private Order placeTheLastMug() {
    session.cart =
        session.cart.item(mug.id(), 1).claimCoupon(code).fromBalance(Money.of(500)).user(ada.id());
    return submit(session, form()).orElseThrow();
  }

  private Order pay(Order order) {
    PaymentEvent paid = PaymentEvent.received("pi_" + order.id(), order.toPay());
    return engine.payments().record(order.id(), paid).orElseThrow();
  }

  private void assertSold(Order order) {
    pay(order);
    assertThat(orders.ship(order.id()).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
  }

  private List<OrderingEvent> events(EventType type) {
    List<OrderingEvent> events = new CopyOnWriteArrayList<>();
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(Delivery.to(events::add));
    var unused = engine.maintenance().runOnce();
    return events.stream().filter(event -> event.type() == type).toList();
  }

  @Test
  void visitorSeesTheCodesDiscountAndOrdersAfterTheLogin() {
    // tag::visitor[]
    Checkout cart = Checkout.byVisitor().item(mug.id(), 1).claimCoupon(code);
    Quote quote = orders.quotePlace(cart);

    cart = cart.user(ada.id()); // after the login
    // end::visitor[]
    assertThat(quote.problems()).isEmpty();
    assertThat(quote.paymentAmount()).isEqualTo(Money.of(2_700));
    session.cart = cart;
    assertSold(submit(session, formFor(quote)).orElseThrow());
  }

  @Test
  void customerGoesBackAndAddsAPlate() {
    Order first = placeTheLastMug();

    session.cart = session.cart.item(plate.id(), 1);
    assertThat(cartPage(session).problems()).isEmpty();
    OrderForm form = form();
    Order second = submit(session, form).orElseThrow();

    assertThat(submit(session, form).orElseThrow()).as("a double click").isEqualTo(second);
    assertThat(second.paymentAmount()).isEqualTo(Money.of(3_600));
    assertThat(orders.metadata(second.id())).containsEntry("address", "12 Mill Road");
    assertThat(myOrders(ada.id())).containsExactly(second);
    assertThat(events(EventType.ORDER_CANCELLED))
        .extracting(OrderingEvent::subtype)
        .containsExactly(EventSubtype.REPLACED);
    assertSold(second);
    assertThat(shop.balance(ada)).isEqualTo(4_500);

    pay(first);
    assertThat(engine.payments().pendingRefunds(first.id()))
        .extracting(PendingRefund::amount)
        .containsExactly(Money.of(2_200));
  }

  @Test
  void rejectedCartLeavesTheOldOrderPayable() {
    Order first = placeTheLastMug();
    session.cart = session.cart.item(plate.id(), 6);

    assertThat(submit(session, form()).rejection()).containsInstanceOf(OutOfStock.class);

    assertSold(first);
  }

  @Test
  void cartOfAnExpiredOrderIsPlacedLikeAnyOther() {
    placeTheLastMug();
    shop.clock().advance(Duration.ofHours(1));
    shop.runMaintenance();

    assertSold(submit(session, form()).orElseThrow());
  }

  @Test
  void orderThatWasPaidMeanwhileStays() {
    Order first = placeTheLastMug();
    OrderForm form = form();
    Order paid = pay(first);

    var rejection = new NotReplaceable(first.id(), OrderState.AWAITING_SHIPMENT);
    assertThat(cartPage(session).problems()).startsWith(rejection);
    assertThat(submit(session, form).rejection()).contains(rejection);

    session.cart = Checkout.by(ada.id()).item(plate.id(), 1);

    assertSold(submit(session, form()).orElseThrow());
    assertThat(myOrders(ada.id())).hasSize(2).contains(paid);
  }

  @Test
  void tabsOnTwoServersPlaceOneOrder() {
    session.cart = Checkout.by(ada.id()).item(plate.id(), 1);
    OrderForm form = form();
    var corrected = new OrderForm(form.key(), form.shown(), "21 Mill Road");
    var copy = new Session();
    copy.cart = session.cart;
    copy.key = session.key;

    JdbiShop.runConcurrently(() -> submit(session, form), () -> submit(copy, corrected));

    assertThat(myOrders(ada.id())).hasSize(1);
    assertThat(copy.cart).isEqualTo(session.cart);
    assertSold(submit(session, form()).orElseThrow());
    assertThat(shop.stock(plate)).isEqualTo(4);
  }

  @Test
  void guestGoesBackAndLogsIn() {
    session.cart = session.cart.item(mug.id(), 1).claimCoupon(code);
    OrderForm asGuest = form();
    submitAsGuest(UUID.randomUUID(), "guest@example.com", asGuest).orElseThrow();

    session.cart = session.cart.user(ada.id());

    assertThat(cartPage(session).problems()).isEmpty();
    Order order = submit(session, form()).orElseThrow();
    assertThat(order.paymentAmount()).isEqualTo(asGuest.shown());
    assertThat(myOrders(ada.id())).containsExactly(order);
    assertSold(order);
  }

  @Test
  void staleSessionContinuesWithTheSuccessor() {
    Order first = placeTheLastMug();
    Order second = orders.place(session.cart).orElseThrow();

    var rejection = (AlreadyReplaced) submit(session, form()).rejection().orElseThrow();
    assertThat(rejection).isEqualTo(new AlreadyReplaced(first.id(), second.id()));
    session.placed(orders.find(rejection.successorId()).orElseThrow());

    Order third = submit(session, form()).orElseThrow();
    assertThat(myOrders(ada.id())).containsExactly(third);
    assertSold(third);
  }

  @Test
  void afterTheLimitTheCustomerCancelsAndOrdersAgain() {
    placeTheLastMug();
    for (int i = 0; i < 20; i++) {
      submit(session, form()).orElseThrow();
    }
    assertThat(submit(session, form()).rejection()).containsInstanceOf(TooManyReplacements.class);

    orders.forUser(ada.id()).cancel(session.cart.replacedOrderId()).orElseThrow();

    assertSold(submit(session, form()).orElseThrow());
  }

  @Test
  void cartThatNamesAnotherUsersOrderStartsAgain() {
    Order adas = placeTheLastMug();
    Checkout bobs = Checkout.by(shop.user("Bob", 0).id()).item(plate.id(), 1);
    session.cart = bobs.replacing(adas.id());
    assertThat(submit(session, form()).rejection()).containsInstanceOf(OrderNotFound.class);

    session.cart = bobs;

    assertSold(submit(session, form()).orElseThrow());
    assertSold(adas);
  }

  @Test
  void oldFormWithAnotherAddressNeedsANewKey() {
    session.cart = Checkout.by(ada.id()).item(mug.id(), 1);
    OrderForm old = form();
    Order first = submit(session, old).orElseThrow();

    var corrected = new OrderForm(old.key(), old.shown(), "21 Mill Road");
    assertThat(submit(session, corrected).rejection()).containsInstanceOf(KeyReused.class);
    assertThat(orders.forUser(ada.id()).findByKey(old.key())).contains(first);

    Order second =
        submit(session, new OrderForm(session.key, old.shown(), "21 Mill Road")).orElseThrow();
    assertThat(orders.metadata(second.id())).containsEntry("address", "21 Mill Road");
    assertSold(second);
  }

  @Test
  void doubleClickWithACodeAndTaxIsAReplay() {
    session.cart =
        Checkout.by(ada.id()).item(mug.id(), 1).claimCoupon(code).tax(TaxRates.percentAdded(8));
    OrderForm form = form();

    JdbiShop.runConcurrently(
        () -> submit(session, form).orElseThrow(), () -> submit(session, form).orElseThrow());

    Order order = submit(session, form).orElseThrow();
    assertThat(myOrders(ada.id())).containsExactly(order);
    assertThat(order.toPay()).isEqualTo(Money.of(2_700 + 216));
    assertSold(order);
  }

  // tag::myOrders[]
  List<Order> myOrders(UserId user) {
    UserOrders own = orders.forUser(user);
    List<Order> page = own.page(OrderQuery.all(), PageRequest.newestFirst(20)).items();
    Map<OrderId, OrderId> replaced = own.successors(page.stream().map(Order::id).toList());
    return page.stream().filter(order -> !replaced.containsKey(order.id())).toList();
  }

  // end::myOrders[]

  @Test
  void cancelButtonFollowsParcelsAndTheCancellation() {
    OrderId id = orders.checkout(Checkout.by(ada.id()).item(plate.id(), 2)).orElseThrow().id();
    assertThat(myOrders(ada.id())).extracting(Order::canCancel).containsExactly(true);
    long parcel = orders.ship(id, NewShipment.of(plate.id(), 1), "parcel").orElseThrow().id();
    assertThat(myOrders(ada.id())).extracting(Order::canCancel).containsExactly(false);

    assertThat(orders.voidShipment(id, parcel).orElseThrow().canCancel()).isTrue();

    assertThat(orders.forUser(ada.id()).cancel(id).orElseThrow().canCancel()).isFalse();
  }

  // tag::address[]
  /** Returns false if it is too late, or if the order has changed since it was read. */
  boolean changeAddress(UserId user, Order order, String address) {
    UserOrders unchanged = orders.ifVersion(order.version()).forUser(user);
    return order.canCancel() // nothing has shipped
        && unchanged.changeMetadata(order.id(), Map.of("address", address)).isAccepted();
  }

  // end::address[]

  @Test
  void onlyTheOwnerChangesTheAddressAndOnlyBeforeShipment() {
    Order paid = pay(placeTheLastMug());
    assertThat(changeAddress(shop.user("Bob", 0).id(), paid, "Bob's")).isFalse();
    assertThat(changeAddress(ada.id(), paid, "21 Mill Road")).isTrue();
    assertThat(events(EventType.ORDER_METADATA_CHANGED))
        .extracting(event -> orders.metadata(event.orderId()).get("address"))
        .containsExactly("21 Mill Road");

    Order beforeShipment = orders.find(paid.id()).orElseThrow();
    Order shipped = orders.ship(paid.id()).orElseThrow();

    assertThat(changeAddress(ada.id(), beforeShipment, "too late")).isFalse();
    assertThat(changeAddress(ada.id(), shipped, "too late")).isFalse();
    assertThat(orders.metadata(paid.id())).containsEntry("address", "21 Mill Road");
  }

  // tag::guest[]
  /** Returns the session's only guest, with the latest email address. */
  UserId guestOf(UUID token, String email) {
    NewUser guest = NewUser.named("Guest").email(email).externalId("guest-" + token);
    UserId id = engine.users().register(guest).orElseThrow().id();
    return engine.users().change(id, "Guest", email).orElseThrow().id();
  }

  // end::guest[]

  private Outcome<Order> submitAsGuest(UUID token, String email, OrderForm form) {
    session.cart = session.cart.user(guestOf(token, email));
    return submit(session, form);
  }

  @Test
  void guestIsRejectedCorrectsTheEmailAndSeesBothOrders() {
    UUID token = UUID.randomUUID();
    session.cart = Checkout.byVisitor().item(mug.id(), 2);
    assertThat(submitAsGuest(token, "gust@example.com", form()).rejection())
        .containsInstanceOf(OutOfStock.class);

    session.cart = Checkout.byVisitor().item(mug.id(), 1);
    OrderForm form = form();
    Order first = submitAsGuest(token, "gust@example.com", form).orElseThrow();
    assertThat(submitAsGuest(token, "guest@example.com", form).orElseThrow()).isEqualTo(first);
    assertSold(first);

    session.cart = Checkout.byVisitor().item(plate.id(), 1);

    Order second = submitAsGuest(token, "guest@example.com", form()).orElseThrow();

    assertThat(engine.users().search("Guest", 10))
        .extracting(User::email)
        .containsExactly("guest@example.com");
    assertThat(myOrders(guestOf(token, "guest@example.com")))
        .extracting(Order::id)
        .containsExactlyInAnyOrder(first.id(), second.id());
    assertThat(myOrders(guestOf(UUID.randomUUID(), "guest@example.com"))).isEmpty();

    pay(second);
    orders.forUser(second.userId()).cancel(second.id()).orElseThrow();
    assertThat(engine.payments().pendingRefunds(second.id()))
        .extracting(PendingRefund::amount)
        .containsExactly(Money.of(1_000));
  }
}
