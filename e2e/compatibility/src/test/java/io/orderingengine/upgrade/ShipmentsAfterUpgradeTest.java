package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Shipment;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the shipments that versions 6 and 8 have stored. */
@Tag("everything")
class ShipmentsAfterUpgradeTest {
  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);

  @OnEachDatabase(
      value = {DatabaseKind.H2, DatabaseKind.POSTGRESQL},
      soakOnly = DatabaseKind.POSTGRESQL)
  void shipmentOfVersion6IsSeenByAnEarlierCountAndCanBeVoided(DatabaseKind kind) {
    DataSource upgraded = kind.newDatabase();
    OrderId order;
    try (CardShopDriver older = Release.VERSION_6.start(upgraded, clock)) {
      order = OrderId.of(older.checkout("mug"));
      clock.advance(Duration.ofMinutes(2));
      older.ship(order.value());
    }
    Instant shipped = clock.instant();
    clock.advance(Duration.ofMinutes(2));

    try (var shop = new PaymentsApiShopDriver(upgraded, clock)) {
      Orders orders = shop.engine.orders();
      Catalog catalog = shop.engine.catalog();
      ProductOptionId mug = orders.find(order).orElseThrow().items().get(0).optionId();
      assertThat(catalog.setStockOnHand(mug, 9, shipped.minusSeconds(60)).orElseThrow().onHand())
          .isEqualTo(8);

      List<Shipment> shipments = RenamedCalls.shipments(orders, order);
      assertThat(shipments).extracting(Shipment::createdAt).containsExactly(shipped);
      Order voided =
          orders.withReason("mistake").voidShipment(order, shipments.get(0).id()).orElseThrow();

      assertThat(voided.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
      assertThat(catalog.stockLevel(mug).orElseThrow().reserved()).isOne();
      assertThat(shop.drifts()).isEmpty();
    }
  }

  @Test
  void writeOffThatVersion8DidNotEndAppliesUntilTheNextVoidedShipment() {
    DataSource database = StoredShop.load("v8/write-off");
    OrderId order = OrderId.of(StoredShop.orders(database).get(0));
    try (var shop = new PaymentsApiShopDriver(database, clock)) {
      Orders orders = shop.engine.orders();
      assertThat(orders.account(order).orElseThrow().outstanding()).isEqualTo(Money.ZERO);

      shop.voidLastShipment(order.value());
      shop.ship(order.value());
      assertThat(orders.account(order).orElseThrow().outstanding())
          .isEqualTo(Money.of(CardShopDriver.PRICE));
      assertThat(shop.drifts()).isEmpty();
    }
  }
}
