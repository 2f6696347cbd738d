package io.orderingengine.manual.operations;

import static io.orderingengine.event.EventType.ORDER_PARTLY_SHIPPED;
import static io.orderingengine.event.EventType.ORDER_SHIPPED;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.TooManyShipped;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows docs/operations/shipping.md and stock.md where a step of their advice is rejected. */
@ExtendWith(OrderingEngineExtension.class)
final class WarehouseAdviceTest {
  private final TestShop shop;
  private final Orders orders;
  private final Catalog catalog;
  private final ProductOption medium;
  private final Checkout cart;

  WarehouseAdviceTest(TestShop shop) {
    this.shop = shop;
    orders = shop.engine().orders();
    catalog = shop.engine().catalog();
    medium = shop.product("Shirt M", 1_000, 2);
    cart = Checkout.by(shop.user("Ada", 10_000).id()).item(medium.id(), 2);
  }

  @Test
  void unpaidOrderWithALostUnitIsCancelledAfterACount() {
    OrderId order = orders.place(cart).orElseThrow().id();
    List<ReturnedItem> lost = List.of(ReturnedItem.discarded(medium.id(), 1));
    assertThat(
            orders
                .grantRefund(order, NewRefund.empty().items(lost), UUID.randomUUID().toString())
                .rejection())
        .containsInstanceOf(NotRefundable.class);

    catalog.setStockOnHand(medium.id(), 1).orElseThrow();
    orders.cancel(order).orElseThrow();
    assertThat(shop.stock(medium)).isOne();
  }

  @Test
  void parcelWithExchangedUnitsIsRecordedAfterTheyWereSoldAgain() {
    ProductOption large = shop.product("Shirt L", 1_000, 2);
    OrderId order = orders.checkout(cart).orElseThrow().id();
    orders.exchange(order, ReturnedItem.toStock(medium.id(), 2), large.id(), "to L").orElseThrow();
    orders.checkout(cart).orElseThrow();
    ReturnedItem unsent = ReturnedItem.toStock(large.id(), 2);
    assertThat(orders.exchange(order, unsent, medium.id(), "to M").rejection())
        .containsInstanceOf(OutOfStock.class);

    catalog.adjustStock(medium.id(), 2, "parcel").orElseThrow();
    orders.exchange(order, unsent, medium.id(), "to M").orElseThrow();
    orders.ship(order, NewShipment.ofRest(), "parcel").orElseThrow();

    assertThat(catalog.setStockOnHand(medium.id(), 0).orElseThrow().shortage()).isEqualTo(2);
    assertThat(shop.stock(large)).isEqualTo(2);
  }

  @Test
  void parcelIsMailedOnceAlthoughARefundEmitsAnotherShippingEvent() {
    List<EventType> types = new ArrayList<>();
    List<Shipment> mailed = new ArrayList<>();
    try (TestShop shop = TestShop.open(builder -> builder.events(true))) {
      Orders orders = shop.engine().orders();
      OrderingEventHandler mails =
          event -> {
            if (event.type() == ORDER_PARTLY_SHIPPED || event.type() == ORDER_SHIPPED) {
              types.add(event.type());
              orders.details(event.orderId()).orElseThrow().shipments().stream()
                  .filter(parcel -> mailed.stream().noneMatch(it -> it.id() == parcel.id()))
                  .forEach(mailed::add);
            }
          };
      MaintenanceSettings.of(shop.engine().maintenance()).eventDelivery(Delivery.to(mails));
      ProductOptionId mugId = shop.product("Mug", 1_000, 3).id();
      Checkout mugs = Checkout.by(shop.user("Bob", 3_000).id()).item(mugId, 3);
      OrderId order = orders.checkout(mugs).orElseThrow().id();

      orders.ship(order, NewShipment.of(mugId, 1), "parcel").orElseThrow();
      shop.runMaintenance();
      NewRefund rest = NewRefund.empty().item(ReturnedItem.toStock(mugId, 2).neverShipped());
      orders.grantRefund(order, rest, "rest").orElseThrow();
      shop.runMaintenance();
    }

    assertThat(types).containsExactly(ORDER_PARTLY_SHIPPED, ORDER_SHIPPED);
    assertThat(mailed).hasSize(1);
  }

  @Test
  void acceptedOrderKeepsItsUnitsAfterARejectedShipmentUntilItIsCancelled() {
    OrderId order = orders.place(cart).orElseThrow().id();
    orders.acceptUnpaid(order).orElseThrow();
    assertThat(orders.ship(order, NewShipment.of(medium.id(), 3), "parcel").rejection())
        .containsInstanceOf(TooManyShipped.class);
    shop.clock().advance(Duration.ofDays(30));
    shop.runMaintenance();
    assertThat(shop.stock(medium)).isZero();

    orders.cancel(order).orElseThrow();
    assertThat(shop.stock(medium)).isEqualTo(2);
  }
}
