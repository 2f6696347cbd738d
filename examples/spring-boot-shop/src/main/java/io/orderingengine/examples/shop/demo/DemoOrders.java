package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.storefront.Contact;
import io.orderingengine.examples.shop.storefront.Pricing;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.PageRequest;
import org.springframework.stereotype.Component;

/** Gives a new shop some orders, so that "My orders" and the console have something to show. */
@Component
final class DemoOrders {
  private static final Contact ADA =
      new Contact(
          "ada@example.org", "Ada Example", "12 Mill Road", "97201", "Portland", "United States");
  private static final Contact GRACE =
      new Contact(
          "grace@example.org",
          "Grace Example",
          "7 Harbor Street",
          "02110",
          "Boston",
          "United States");

  private final OrderingEngine engine;
  private final Pricing pricing;
  private final DemoPayments cards;

  DemoOrders(OrderingEngine engine, Pricing pricing, DemoPayments cards) {
    this.engine = engine;
    this.pricing = pricing;
    this.cards = cards;
  }

  /** Does nothing if the shop has orders already. */
  void place() {
    Orders orders = engine.orders();
    if (!orders.page(OrderQuery.all(), PageRequest.newestFirst(1)).items().isEmpty()) {
      return;
    }
    OrderId partlyReturned =
        buy("Ada", ADA, "ZIP-HOODIE-M", "WOOL-SOCKS-M", "FIELD-CAP-M", "NOTEBOOK-A5");
    NewShipment parcel = NewShipment.ofRest().reference("1Z999AA10123456784");
    orders.ship(partlyReturned, parcel, partlyReturned + "/parcel-1").orElseThrow();
    NewRefund returned =
        NewRefund.empty()
            .item(ReturnedItem.toStock(option("FIELD-CAP-M"), 1))
            .item(ReturnedItem.toStock(option("NOTEBOOK-A5"), 1));
    orders.grantRefund(partlyReturned, returned, partlyReturned + "/return-1").orElseThrow();
    orders.ship(buy("Grace", GRACE, "SUMMIT-T-SHIRT-L", "KNIT-BEANIE-M")).orElseThrow();
    orders.cancel(buy("Ada", ADA, "HARBOR-T-SHIRT-S")).orElseThrow();
    buy("Grace", GRACE, "EVERYDAY-HOODIE-L", "TRAIL-SOCKS-L");
    buy("Ada", ADA, "HARBOR-T-SHIRT-M", "KITCHEN-APRON-M");
  }

  private OrderId buy(String name, Contact contact, String... skus) {
    Checkout cart = Checkout.by(DemoLogin.customer(engine, name).id());
    for (var field : contact.metadata().entrySet()) {
      cart = cart.metadata(field.getKey(), field.getValue());
    }
    for (String sku : skus) {
      cart = cart.item(option(sku), 1);
    }
    Order order = engine.orders().place(pricing.apply(cart)).orElseThrow();
    cards.pay(order, FakeProvider.GOOD_CARD);
    return order.id();
  }

  private ProductOptionId option(String sku) {
    return engine.catalog().findOptionByExternalId(sku).orElseThrow().id();
  }
}
