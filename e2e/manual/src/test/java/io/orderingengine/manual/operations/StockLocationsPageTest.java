package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/operations/stock-locations.md. */
@ExtendWith(OrderingEngineExtension.class)
final class StockLocationsPageTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final Catalog catalog;
  private final Orders orders;
  private final UserId adaId;
  private final ProductOptionId leedsId;
  private final ProductOptionId yorkId;

  StockLocationsPageTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    catalog = engine.catalog();
    orders = engine.orders();
    adaId = shop.user("Ada", 0).id();

    // tag::optionPerPlace[]
    Money price = Money.of(1_900);
    NewProduct mugs =
        NewProduct.named("Mug")
            .option(NewProductOption.of("Leeds", price, 3).externalId("MUG@leeds"))
            .option(NewProductOption.of("York", price, 2).externalId("MUG@york"));
    Product mug = catalog.add(mugs).orElseThrow();
    // end::optionPerPlace[]

    leedsId = mug.option("Leeds").id();
    yorkId = mug.option("York").id();
  }

  @AfterEach
  void auditIsClean() {
    assertThat(engine.audit().drifts()).isEmpty();
  }

  // tag::sellableTotal[]
  record Count(String place, String sku, long onHand) {}

  /** Sets each SKU's units on hand to the sum of all places. */
  Map<String, Outcome<StockLevel>> setTotals(List<Count> counts, Instant countedAt) {
    Map<String, Long> totals = new TreeMap<>();
    counts.forEach(count -> totals.merge(count.sku(), count.onHand(), Long::sum));
    List<StockLine> lines = new ArrayList<>();
    totals.forEach((sku, units) -> lines.add(StockLine.of(sku, units)));
    return catalog.setStockLevels(lines, countedAt);
  }

  // end::sellableTotal[]

  // tag::pickUp[]
  Outcome<Order> orderForPickUp(UserId userId, String sku, String place, String key) {
    ProductOptionId optionId = catalog.findOptionByExternalId(sku + "@" + place).orElseThrow().id();
    return orders.place(Checkout.by(userId).item(optionId, 1).metadata("pick-up", place), key);
  }

  void handOver(OrderId orderId) {
    orders.ship(orderId, NewShipment.ofRest().ifReady(), orderId + "/pick-up").orElseThrow();
  }

  // end::pickUp[]

  // tag::returnElsewhere[]
  /** Refunds one unit that was sold at one place, and adds it to the stock of another. */
  void takeBack(OrderId orderId, ProductOptionId soldId, ProductOptionId hereId, String returnId) {
    ReturnedItem unit = ReturnedItem.discarded(soldId, 1).fromCustomer();
    orders.grantRefund(orderId, NewRefund.empty().item(unit), returnId).orElseThrow();
    catalog.adjustIncoming(hereId, 1, returnId).orElseThrow();
    catalog.adjustStock(hereId, 1, returnId).orElseThrow();
  }

  // end::returnElsewhere[]

  private StockLevel level(ProductOptionId id) {
    return catalog.stockLevel(id).orElseThrow();
  }

  private OrderId paidInLeeds() {
    OrderId id = orderForPickUp(adaId, "MUG", "leeds", "request-1").orElseThrow().id();
    return shop.payByCard(id).id();
  }

  @Test
  void totalIsTheSumOfAllPlacesLessTheReservedUnits() {
    var only = NewProductOption.only(Money.of(900), 1).externalId("POT");
    var potId = catalog.add(NewProduct.named("Pot").option(only)).orElseThrow().onlyOption().id();
    orders.place(Checkout.by(adaId).item(potId, 1)).orElseThrow();
    shop.clock().advance(Duration.ofMinutes(1));

    var counts = List.of(new Count("leeds", "POT", 3), new Count("york", "POT", 3));
    var outcomes = setTotals(counts, shop.clock().instant());

    assertThat(outcomes.values()).singleElement().matches(Outcome::isAccepted);
    assertThat(level(potId).onHand()).isEqualTo(6);
    assertThat(level(potId).available()).isEqualTo(5);
  }

  @Test
  void placeSellsOnlyItsOwnUnits() {
    orderForPickUp(adaId, "MUG", "york", "request-1").orElseThrow();
    orderForPickUp(adaId, "MUG", "york", "request-2").orElseThrow();

    assertThat(orderForPickUp(adaId, "MUG", "york", "request-3").rejection())
        .containsInstanceOf(OutOfStock.class);
    assertThat(level(leedsId).available()).isEqualTo(3);
  }

  @Test
  void unitStaysOnHandUntilItIsHandedOver() {
    OrderId orderId = paidInLeeds();
    assertThat(level(leedsId).onHand()).isEqualTo(3);
    assertThat(orders.readyToShip(OrderQuery.all(), PageRequest.oldestFirst(9)).items())
        .extracting(Order::id)
        .containsExactly(orderId);
    assertThat(orders.details(orderId).orElseThrow().metadata()).containsEntry("pick-up", "leeds");

    handOver(orderId);
    handOver(orderId);

    assertThat(level(leedsId).onHand()).isEqualTo(2);
    assertThat(orders.find(orderId).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void exchangeMovesAnOrderToAnotherPlace() {
    OrderId orderId = paidInLeeds();

    orders.exchange(orderId, ReturnedItem.toStock(leedsId, 1), yorkId, "move-1").orElseThrow();

    assertThat(level(leedsId).available()).isEqualTo(3);
    assertThat(level(yorkId).available()).isEqualTo(1);
  }

  @Test
  void repeatedReturnAtAnotherPlaceRefundsAndRestocksOnce() {
    OrderId orderId = paidInLeeds();
    handOver(orderId);

    takeBack(orderId, leedsId, yorkId, "return-7");
    takeBack(orderId, leedsId, yorkId, "return-7");

    assertThat(orders.find(orderId).orElseThrow().refundedAmount()).isEqualTo(Money.of(1_900));
    assertThat(level(leedsId).onHand()).isEqualTo(2);
    assertThat(level(yorkId).onHand()).isEqualTo(3);
    assertThat(level(yorkId).incoming()).isZero();
  }

  @Test
  void returnAtAnotherPlaceKeepsItsExpectedDelivery() {
    catalog.adjustIncoming(yorkId, 10, "po-17").orElseThrow();
    OrderId orderId = paidInLeeds();
    handOver(orderId);

    takeBack(orderId, leedsId, yorkId, "return-7");

    assertThat(level(yorkId).onHand()).isEqualTo(3);
    assertThat(level(yorkId).incoming()).isEqualTo(10);
  }

  @Test
  void unitsInTransitAreIncomingAtTheirDestination() {
    // tag::moveStock[]
    catalog.adjustStock(leedsId, -2, "move-31/sent").orElseThrow();
    catalog.adjustIncoming(yorkId, 2, "move-31").orElseThrow(); // York can sell them already
    // end::moveStock[]
    assertThat(level(leedsId).onHand()).isEqualTo(1);
    assertThat(level(yorkId).onHand()).isEqualTo(2);
    assertThat(level(yorkId).available()).isEqualTo(4);

    catalog.adjustStock(yorkId, 2, "move-31/arrived").orElseThrow();

    assertThat(level(yorkId).onHand()).isEqualTo(4);
    assertThat(level(yorkId).available()).isEqualTo(4);
  }
}
