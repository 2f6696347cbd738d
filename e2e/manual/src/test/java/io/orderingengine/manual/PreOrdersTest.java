package io.orderingengine.manual;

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
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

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

    void sendOnce(Order order) {
      orders.add(order.id());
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

  // tag::warehouse[]
  void onEvent(OrderingEvent event) {
    if (event.type() == EventType.ORDER_PAID) {
      sendReady(engine.orders().find(event.orderId()).stream().toList());
    }
  }

  void everyFewMinutes() {
    var query = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);
    var next = Optional.of(PageRequest.oldestFirst(1_000));
    while (next.isPresent()) {
      Page<Order> page = engine.orders().page(query, next.get());
      sendReady(page.items());
      next = page.next();
    }
  }

  void sendReady(List<Order> orders) {
    Instant settled = clock.instant().minusSeconds(30);
    Set<OrderId> waiting = engine.orders().waitingForStock(orders.stream().map(Order::id).toList());
    orders.stream()
        .filter(order -> order.state() == OrderState.AWAITING_SHIPMENT)
        .filter(order -> order.createdAt().isBefore(settled) && !waiting.contains(order.id()))
        .forEach(warehouse::sendOnce);
  }

  // end::warehouse[]

  @Test
  void warehouseGetsEachOrderOnceTheShelfCanFillIt() {
    engine.catalog().adjustIncoming(lp, 1_100, "po-17").orElseThrow();
    List<OrderId> preOrders = Stream.generate(() -> buy(lp).id()).limit(1_100).toList();
    OrderId shirt = buy(shop.product("Shirt", 2_500, 1).id()).id();
    clock.advance(Duration.ofMinutes(1));
    everyFewMinutes();
    assertThat(warehouse.orders).containsExactly(shirt);
    warehouse.orders.clear();
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(Delivery.to(this::onEvent));
    for (int i = 0; i < 20; i++) {
      engine.maintenance().runOnce().orElseThrow();
    }
    assertThat(warehouse.orders).containsExactly(shirt);

    engine.catalog().adjustStock(lp, 2, "po-17/first").orElseThrow();
    everyFewMinutes();
    assertThat(warehouse.orders).containsExactly(shirt, preOrders.get(0), preOrders.get(1));

    engine.orders().cancel(preOrders.get(0)).orElseThrow();
    everyFewMinutes();
    assertThat(warehouse.orders).hasSize(4).contains(preOrders.get(2));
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
    everyFewMinutes();
    clock.set(clock.instant().minusSeconds(4));
    OrderId earlier = buy(lp).id();

    clock.advance(Duration.ofMinutes(1));
    everyFewMinutes();

    assertThat(warehouse.orders).containsExactly(earlier);
  }
}
