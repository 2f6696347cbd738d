package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderOnHold;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Follows docs/operations/holds.md until each order has shipped. */
final class HoldsPageTest {
  private final TestShop shop = TestShop.open(builder -> builder.events(true));
  private final ProductOptionId book = shop.product("E-book", 900, 100).id();
  private final Checkout cart = Checkout.by(shop.user("Ada", 90_000).id()).item(book, 1);
  private final LocalDate releaseDate = LocalDate.of(2025, 3, 1);
  private final Queue<OrderId> mailed = new ConcurrentLinkedQueue<>();
  private Orders orders = shop.engine().orders();

  @AfterEach
  void close() {
    try (shop) {
      assertThat(shop.engine().audit().drifts()).isEmpty();
    }
  }

  private OrderState state(OrderId id) {
    return orders.find(id).orElseThrow().state();
  }

  private List<Order> ready() {
    return orders.readyToShip(OrderQuery.all(), PageRequest.oldestFirst(100)).items();
  }

  @Test
  void orderShipsAfterItsLastHoldIsReleased() {
    OrderId orderId = orders.checkout(cart).orElseThrow().id();
    orders.hold(orderId, "address").orElseThrow();

    // tag::hold[]
    orders.withReason("card and address differ").hold(orderId, "review").orElseThrow();
    // end::hold[]
    orders.releaseHold(orderId, "address").orElseThrow();

    assertThat(ready()).isEmpty();
    assertThat(orders.ship(orderId).rejection())
        .contains(new OrderOnHold(orderId, List.of("review")));

    // tag::releaseHold[]
    orders.releaseHold(orderId, "review").orElseThrow();
    // end::releaseHold[]

    assertThat(ready()).extracting(Order::id).containsExactly(orderId);
    assertThat(orders.ship(orderId).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void orderThatIsHeldAtCheckoutIsOnHoldOncePaid() {
    String requestId = "request-1";
    // tag::holdAtCheckout[]
    Order order = orders.place(cart.hold("review"), requestId).orElseThrow();
    // end::holdAtCheckout[]

    assertThat(order.state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    assertThat(shop.payByCard(order.id()).state()).isEqualTo(OrderState.ON_HOLD);
    assertThat(orders.cancel(order.id()).orElseThrow().state()).isEqualTo(OrderState.CANCELLED);
  }

  @Test
  void parcelThatHasLeftIsRecordedOnceDuringAHold() {
    OrderId orderId = orders.checkout(cart.hold("review")).orElseThrow().id();
    String trackingNumber = "1Z-17";

    for (int notice = 0; notice < 2; notice++) {
      // tag::parcelDuringHold[]
      NewShipment parcel = NewShipment.ofRest().reference(trackingNumber).alreadyLeft();
      orders.ship(orderId, parcel, orderId + "/" + trackingNumber).orElseThrow();
      // end::parcelDuringHold[]
    }

    assertThat(orders.details(orderId).orElseThrow().shipments()).hasSize(1);
    assertThat(orders.find(orderId).orElseThrow())
        .extracting(Order::state, Order::holds)
        .containsExactly(OrderState.SHIPPED, List.of("review"));
  }

  // tag::fulfil[]
  /** Handles the events of a shop that sells only downloads. */
  void deliver(OrderingEvent event) {
    switch (event.type()) {
      case ORDER_PAID, ORDER_RELEASED, ORDER_MONEY_CHANGED -> {
        Order order = orders.find(event.orderId()).orElseThrow();
        if (order.state() == OrderState.AWAITING_SHIPMENT && order.status() == OrderStatus.PAID) {
          orders.ship(order.id(), NewShipment.ofRest(), "event-" + event.id()).orElseThrow();
        }
      }
      case ORDER_SHIPPED -> mailDownloads(event.orderId());
      default -> {}
    }
  }

  // end::fulfil[]

  private void mailDownloads(OrderId id) {
    mailed.add(id);
  }

  private void deliverWith(OrderingEventHandler handler) {
    MaintenanceSettings.of(shop.engine().maintenance()).eventDelivery(Delivery.to(handler));
  }

  /** Delivers all events, including one retry and the events that the handler causes. */
  private void deliverAll() {
    for (int round = 0; round < 3; round++) {
      var unused = shop.engine().maintenance().runOnce(MaintenanceTask.EVENTS);
      shop.clock().advance(Duration.ofSeconds(10));
    }
    assertThat(shop.engine().events().delayed(PageRequest.oldestFirst(1)).items()).isEmpty();
  }

  private void assertDeliveredOnlyAfterRelease(OrderId id) {
    deliverAll();
    assertThat(state(id)).isEqualTo(OrderState.ON_HOLD);
    assertThat(mailed).isEmpty();

    orders.releaseHold(id, "review").orElseThrow();
    deliverAll();
    assertThat(mailed).containsExactly(id);
  }

  @Test
  void downloadThatIsHeldAtCheckoutIsDeliveredAfterItsRelease() {
    deliverWith(this::deliver);
    OrderId id = orders.place(cart.hold("review")).orElseThrow().id();
    shop.payByCard(id);

    assertDeliveredOnlyAfterRelease(id);
  }

  @Test
  void holdBetweenTheHandlersCheckAndItsShipmentLeavesNoDeadLetter() {
    OrderId id = orders.checkout(cart).orElseThrow().id();
    Orders real = orders;
    var isFirst = new AtomicBoolean(true);
    orders =
        (Orders)
            Proxy.newProxyInstance(
                Orders.class.getClassLoader(),
                new Class<?>[] {Orders.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("ship") && isFirst.getAndSet(false)) {
                    real.hold(id, "review").orElseThrow();
                  }
                  return method.invoke(real, arguments);
                });
    deliverWith(this::deliver);

    assertDeliveredOnlyAfterRelease(id);
  }

  @Test
  void releaseBeforeThePaymentDeliversNothingUntilThePayment() {
    deliverWith(this::deliver);
    OrderId id = orders.place(cart.hold("review")).orElseThrow().id();
    orders.acceptUnpaid(id).orElseThrow();
    orders.releaseHold(id, "review").orElseThrow();
    deliverAll();
    assertThat(mailed).isEmpty();

    shop.payByCard(id);
    deliverAll();

    assertThat(mailed).containsExactly(id);
  }

  @Test
  void orderThatIsReleasedDuringADisputeIsDeliveredWhenTheDisputeIsWon() {
    deliverWith(this::deliver);
    Payments payments = shop.engine().payments();
    OrderId id = shop.payByCard(orders.place(cart.hold("review")).orElseThrow().id()).id();
    payments.record(id, PaymentEvent.reversed("card-" + id, "dp", Money.of(900))).orElseThrow();
    orders.releaseHold(id, "review").orElseThrow();
    deliverAll();
    assertThat(mailed).isEmpty();

    payments.record(id, PaymentEvent.reinstated("card-" + id, "dp", Money.of(900))).orElseThrow();
    deliverAll();

    assertThat(mailed).containsExactly(id);
  }

  @Test
  void holdsThatRaceWithPaymentsAndTheHandlerStopExactlyTheirOrders() {
    deliverWith(this::deliver);
    List<OrderId> all =
        Stream.generate(() -> orders.place(cart).orElseThrow().id()).limit(40).toList();
    Set<OrderId> held = ConcurrentHashMap.newKeySet();
    for (OrderId id : all) {
      JdbiShop.runConcurrently(
          () -> {
            shop.payByCard(id);
            var unused = shop.engine().maintenance().runOnce(MaintenanceTask.EVENTS);
          },
          () -> {
            if (orders.hold(id, "review").isAccepted()) {
              held.add(id);
            }
          });
    }
    deliverAll();
    assertThat(held).isNotEmpty().noneMatch(mailed::contains);

    held.forEach(id -> orders.releaseHold(id, "review").orElseThrow());
    deliverAll();

    assertThat(mailed).containsExactlyInAnyOrderElementsOf(all);
  }

  // tag::releaseDate[]
  /** Runs every hour, also after the date, because an order can be paid later. */
  void releaseAlbum(LocalDate today) {
    if (!today.isBefore(releaseDate)) {
      OrderQuery held = OrderQuery.all().inState(OrderState.ON_HOLD);
      Page.stream(PageRequest.oldestFirst(1_000), page -> orders.page(held, page))
          .filter(order -> order.holds().contains("new-album"))
          .forEach(order -> orders.releaseHold(order.id(), "new-album").orElseThrow());
    }
  }

  // end::releaseDate[]

  @Test
  void releaseDateReleasesEveryOrderWithItsHoldAndNoOtherHold() {
    ProductOptionId album = shop.product("Album", 10, 2_000).id();
    Checkout preOrder = Checkout.by(cart.userId()).item(album, 1).hold("new-album");
    IntStream.range(0, 1_010).forEach(i -> orders.checkout(preOrder).orElseThrow());
    OrderId reviewed = orders.checkout(preOrder.hold("review")).orElseThrow().id();
    OrderId unpaid = orders.place(preOrder).orElseThrow().id();
    OrderId replaced = orders.place(preOrder).orElseThrow().id();
    OrderId withoutAlbum = orders.checkout(cart.replacing(replaced)).orElseThrow().id();

    releaseAlbum(releaseDate.minusDays(1));
    assertThat(ready()).isEmpty();

    releaseAlbum(releaseDate);
    shop.payByCard(unpaid);
    releaseAlbum(releaseDate);

    OrderQuery held = OrderQuery.all().inState(OrderState.ON_HOLD);
    assertThat(orders.page(held, PageRequest.oldestFirst(9)).items())
        .extracting(Order::id, Order::holds)
        .containsExactly(tuple(reviewed, List.of("review")));
    assertThat(List.of(unpaid, withoutAlbum))
        .map(this::state)
        .containsOnly(OrderState.AWAITING_SHIPMENT);
  }
}
