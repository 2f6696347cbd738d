package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/guide/storefront.md that do not come from the example shop. */
final class StorefrontPageTest {
  private final TestShop shop = TestShop.open(engine -> engine.events(true));
  private final OrderingEngine engine = shop.engine();
  private final Orders orders = engine.orders();
  private final User ada = shop.user("Ada", 5_000);
  private final ProductOption mug = shop.product("Mug", 3_000, 1);
  private final ProductOption plate = shop.product("Plate", 1_000, 5);
  private final CouponId codeId =
      engine.coupons().create(NewCoupon.percent(10, 1)).orElseThrow().id();

  @AfterEach
  void close() {
    assertThat(engine.audit().drifts()).isEmpty();
    shop.close();
  }

  private Checkout lastMug() {
    return Checkout.by(ada.id()).item(mug.id(), 1).claimCoupon(codeId).fromBalance(Money.of(500));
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
    Checkout cart = Checkout.byVisitor().item(mug.id(), 1).claimCoupon(codeId);
    Quote quote = orders.quotePlace(cart);

    cart = cart.user(ada.id()); // after the login
    // end::visitor[]
    assertThat(quote.problems()).isEmpty();
    assertThat(quote.paymentAmount()).isEqualTo(Money.of(2_700));
    assertSold(orders.place(cart.expectPayment(quote.paymentAmount())).orElseThrow());
  }

  @Test
  void replacedOrderLeavesMyOrdersAndRefundsLateMoney() {
    Order first = orders.place(lastMug()).orElseThrow();

    Order second = orders.place(lastMug().item(plate.id(), 1).replacing(first.id())).orElseThrow();

    assertThat(myOrders(ada.id())).map(OrderDetails::order).containsExactly(second);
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

  // tag::myOrders[]
  List<OrderDetails> myOrders(UserId userId) {
    UserOrders own = orders.forUser(userId);
    List<Order> page = own.page(OrderQuery.all(), PageRequest.newestFirst(20)).items();
    var details = own.details(page.stream().map(Order::id).toList());
    return details.values().stream().filter(each -> each.successor() == null).toList();
  }

  // end::myOrders[]

  @Test
  void cancelButtonFollowsParcelsAndTheCancellation() {
    OrderId id = orders.checkout(Checkout.by(ada.id()).item(plate.id(), 2)).orElseThrow().id();
    assertThat(myOrders(ada.id()))
        .map(OrderDetails::order)
        .extracting(Order::canCancel)
        .containsExactly(true);
    long parcel = orders.ship(id, NewShipment.of(plate.id(), 1), "parcel").orElseThrow().id();
    assertThat(myOrders(ada.id()))
        .map(OrderDetails::order)
        .extracting(Order::canCancel)
        .containsExactly(false);

    assertThat(orders.voidShipment(id, parcel).orElseThrow().canCancel()).isTrue();

    assertThat(orders.forUser(ada.id()).cancel(id).orElseThrow().canCancel()).isFalse();
  }

  @Test
  void deliveredDownloadEndsCanCancelWhileTheGoodsAreUnshipped() {
    ProductOption book = shop.product("E-book", 900, 1_000);
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 1).item(book.id(), 1);
    OrderId id = shop.payByCard(orders.place(cart).orElseThrow().id()).id();

    orders.ship(id, NewShipment.of(book.id(), 1), "download").orElseThrow();

    Order order = orders.find(id).orElseThrow();
    assertThat(order.canCancel()).isFalse();
    assertThat(order.items()).map(OrderItem::shipped).containsExactly(0L, 1L);
  }

  @Test
  void abandonedOrderCountsTowardsALimitUntilTheCartReplacesIt() {
    shop.engine().catalog().limitPerCustomer(List.of(plate.id()), 2).orElseThrow();
    Checkout cart = Checkout.by(ada.id()).item(plate.id(), 2);
    OrderId abandoned = orders.place(cart).orElseThrow().id();

    assertThat(orders.place(cart).rejection().orElseThrow().message())
        .contains("Unpaid orders count");
    assertThat(orders.place(cart.replacing(abandoned)).isAccepted()).isTrue();
  }
}
