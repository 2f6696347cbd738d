package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.WaitsForStock;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the manual's pre-orders from the announcement to the warehouse. */
@ExtendWith(OrderingEngineExtension.class)
final class PreOrdersTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final SettableClock clock;
  private final ProductOptionId lp;
  private final Warehouse warehouse = new Warehouse();

  /** Stands for a warehouse that ignores an order that it already has. */
  private static final class Warehouse {
    final Set<OrderId> orders = new LinkedHashSet<>();

    Runnable beforeSending = () -> {};

    boolean sendOnce(Order order) {
      beforeSending.run();
      return orders.add(order.id());
    }

    void withdraw(OrderId id) {
      orders.remove(id);
    }
  }

  PreOrdersTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    clock = shop.clock();
    lp = shop.product("LP", 2_800, 0).id();
  }

  private Order buy(ProductOptionId option) {
    shop.clock().advance(Duration.ofSeconds(1));
    Checkout cart = Checkout.by(shop.user("Ada", 0).id()).item(option, 1);
    Order order = engine.orders().place(cart).orElseThrow();
    return engine
        .payments()
        .record(order.id(), PaymentEvent.received("pi_" + order.id(), order.toPay()))
        .orElseThrow();
  }

  @Test
  void arrivalReplacesTheIncomingUnits() {
    Catalog catalog = engine.catalog();
    // tag::preOrder[]
    catalog.adjustIncoming(lp, 500, "po-17").orElseThrow(); // 500 are on sale
    catalog.adjustStock(lp, 480, "po-17/arrival").orElseThrow(); // 480 of them can ship
    catalog.adjustIncoming(lp, -20, "po-17/rest").orElseThrow(); // the others will not come
    // end::preOrder[]

    assertThat(catalog.stockLevel(lp)).contains(new StockLevel(lp, 480, 0, 480, 0));
  }

  @Test
  void feedSetsBothFiguresAndIgnoresAnOlderFile() {
    Catalog catalog = engine.catalog();
    Instant yesterday = clock.instant();
    catalog.setStockLevel(lp, 0, 10, yesterday).orElseThrow();
    Stream.generate(() -> buy(lp)).limit(6).forEach(order -> {});
    clock.advance(Duration.ofDays(1));
    Instant writtenAt = clock.instant();
    // tag::feed[]
    // 4 on the shelf and 6 on order; orders reserve 6 of these 10
    StockLevel level = catalog.setStockLevel(lp, 4, 6, writtenAt).orElseThrow();
    long forSale = level.available(); // 4
    // end::feed[]

    assertThat(forSale).isEqualTo(4);
    assertThat(catalog.setStockLevel(lp, 0, 10, yesterday).orElseThrow()).isEqualTo(level);
  }

  @Test
  void shortageRefundsOneOfFiveOrdersAlsoWhenRepeated() {
    engine.catalog().adjustStock(lp, 5).orElseThrow();
    List<Order> paid = Stream.generate(() -> buy(lp)).limit(5).toList();
    engine.catalog().setStockOnHand(lp, 4).orElseThrow();
    Orders orders = engine.orders();
    for (String countId : List.of("count-1", "count-1", "count-2")) {
      // tag::missing[]
      for (var missing : orders.missingUnits(lp).entrySet()) {
        ReturnedItem units = ReturnedItem.toStock(lp, missing.getValue()).neverShipped();
        String key = countId + "/" + lp + "/" + missing.getKey();
        orders.grantRefund(missing.getKey(), NewRefund.empty().item(units), key).orElseThrow();
      }
      // end::missing[]
    }

    assertThat(paid)
        .map(order -> orders.find(order.id()).orElseThrow().refundedAmount().amount())
        .containsExactly(0L, 0L, 0L, 0L, 2_800L);
    assertThat(engine.catalog().stockLevel(lp)).contains(new StockLevel(lp, 4, 4, 0, 0));
  }

  @ParameterizedTest
  @CsvSource({"1, 2, 6", "3, 0, 6", "4, 0, 5"})
  void discardedUnitsComeFromTheShelfBeforeTheIncomingOnes(
      long discarded, long onHand, long incoming) {
    engine.catalog().setStockLevel(lp, 3, 6, null).orElseThrow();
    Checkout cart = Checkout.by(shop.user("Ada", 99_000).id()).item(lp, 4);
    OrderId order = engine.orders().checkout(cart).orElseThrow().id();

    engine
        .orders()
        .grantRefund(
            order,
            NewRefund.empty().item(ReturnedItem.discarded(lp, discarded)),
            UUID.randomUUID().toString())
        .orElseThrow();

    assertThat(engine.catalog().stockLevel(lp).orElseThrow())
        .extracting(StockLevel::onHand, StockLevel::incoming)
        .containsExactly(onHand, incoming);
  }

  // tag::warehouse[]
  void everyMinute() {
    OrderQuery settled = OrderQuery.all().placedBefore(clock.instant().minusSeconds(30));
    Page.stream(PageRequest.oldestFirst(1_000), page -> engine.orders().readyToShip(settled, page))
        .forEach(this::send);
  }

  void send(Order order) {
    boolean isNew = warehouse.sendOnce(order);
    if (isNew && !engine.orders().find(order.id()).orElseThrow().holds().isEmpty()) {
      warehouse.withdraw(order.id()); // a hold has arrived since the poll
    }
  }

  // end::warehouse[]

  @Test
  void warehouseGetsEachOrderOnceTheShelfCanFillIt() {
    engine.catalog().adjustIncoming(lp, 1_100, "po-17").orElseThrow();
    List<OrderId> preOrders = Stream.generate(() -> buy(lp).id()).limit(1_100).toList();
    OrderId shirt = buy(shop.product("Shirt", 2_500, 1).id()).id();
    clock.advance(Duration.ofMinutes(1));
    everyMinute();
    assertThat(warehouse.orders).containsExactly(shirt);

    engine.catalog().adjustStock(lp, 2, "po-17/first").orElseThrow();
    everyMinute();
    assertThat(warehouse.orders).containsExactly(shirt, preOrders.get(0), preOrders.get(1));

    engine.orders().cancel(preOrders.get(0)).orElseThrow();
    everyMinute();
    assertThat(warehouse.orders).hasSize(4).contains(preOrders.get(2));
  }

  // tag::withdraw[]
  void handle(OrderingEvent event) {
    if (event.type() == EventType.ORDER_HELD) {
      warehouse.withdraw(event.orderId());
    }
  }

  // end::withdraw[]

  private OrderId settledOrderWithEvents() {
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(Delivery.to(this::handle));
    engine.catalog().adjustStock(lp, 1).orElseThrow();
    OrderId order = buy(lp).id();
    clock.advance(Duration.ofMinutes(1));
    return order;
  }

  private void hold(OrderId order) {
    engine.orders().hold(order, "review").orElseThrow();
    shop.runMaintenance();
  }

  private void assertSentOnlyAfterRelease(OrderId order) {
    everyMinute();
    assertThat(warehouse.orders).isEmpty();

    warehouse.beforeSending = () -> {};
    engine.orders().releaseHold(order, "review").orElseThrow();
    everyMinute();
    assertThat(warehouse.orders).containsExactly(order);
  }

  @Test
  void heldOrderIsWithdrawnAndSentAgainAfterItsRelease() {
    OrderId order = settledOrderWithEvents();
    everyMinute();
    assertThat(warehouse.orders).containsExactly(order);

    hold(order);

    assertSentOnlyAfterRelease(order);
  }

  @Test
  void holdWhoseEventOvertakesThePollStillStopsTheParcel() {
    OrderId order = settledOrderWithEvents();

    warehouse.beforeSending = () -> hold(order);

    assertSentOnlyAfterRelease(order);
  }

  @Test
  void orderThatIsReleasedBeforeTheEventOfItsHoldIsSentAgain() {
    OrderId order = settledOrderWithEvents();
    engine.orders().hold(order, "review").orElseThrow();
    engine.orders().releaseHold(order, "review").orElseThrow();
    everyMinute();

    shop.runMaintenance();
    everyMinute();

    assertThat(warehouse.orders).containsExactly(order);
  }

  private Outcome<Shipment> pack(OrderId orderId, String trackingNumber) {
    Orders orders = engine.orders();
    // tag::ifReady[]
    NewShipment parcel = NewShipment.ofRest().reference(trackingNumber).ifReady();
    Outcome<Shipment> outcome = orders.ship(orderId, parcel, orderId + "/" + trackingNumber);
    // end::ifReady[]
    return outcome;
  }

  @Test
  void parcelWaitsAfterACountAndShipsWithTheSameKeyOnceItsUnitArrives() {
    engine.catalog().adjustStock(lp, 2).orElseThrow();
    OrderId first = buy(lp).id();
    OrderId second = buy(lp).id();
    engine.catalog().setStockOnHand(lp, 1).orElseThrow();

    assertThat(pack(second, "1Z-2").rejection()).contains(new WaitsForStock(second, lp, 1, 0));
    pack(first, "1Z-1").orElseThrow();
    engine.catalog().adjustStock(lp, 1).orElseThrow();
    pack(second, "1Z-2").orElseThrow();

    assertThat(engine.catalog().stockLevel(lp)).contains(new StockLevel(lp, 0, 0, 0, 0));
  }

  @Test
  void shopLeavesTheFormerRecipeByCountingAndThenAnnouncing() {
    engine.catalog().adjustStock(lp, 10, "announced as stock").orElseThrow();
    OrderId order = buy(lp).id();

    engine.catalog().setStockOnHand(lp, 0).orElseThrow();
    engine.catalog().adjustIncoming(lp, 10, "po-17").orElseThrow();

    assertThat(engine.catalog().stockLevel(lp)).contains(new StockLevel(lp, 0, 1, 9, 0));
    assertThat(engine.orders().waitingForStock(List.of(order))).containsOnly(order);
  }

  @Test
  void orderFromAServerWhoseClockIsBehindDoesNotSendTheLastUnitTwice() {
    engine.catalog().adjustStock(lp, 1).orElseThrow();
    engine.catalog().adjustIncoming(lp, 5, "po-17").orElseThrow();
    buy(lp);
    everyMinute();
    clock.set(clock.instant().minusSeconds(4));
    OrderId earlier = buy(lp).id();

    clock.advance(Duration.ofMinutes(1));
    everyMinute();

    assertThat(warehouse.orders).containsExactly(earlier);
  }
}
