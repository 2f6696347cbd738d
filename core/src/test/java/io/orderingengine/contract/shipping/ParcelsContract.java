package io.orderingengine.contract.shipping;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.CountTooOld;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.event.EventType;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.AmbiguousReturn;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import io.orderingengine.order.ShipmentNotFound;
import io.orderingengine.order.ShipmentNotVoidable;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.order.TooManyShipped;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests orders that ship in several parcels, and stock counts that are recorded some time after
 * they were taken.
 */
abstract class ParcelsContract extends StoreContract {
  private UserId ada;
  private ProductOptionId mug;
  private OrderId order;

  /** Stocks five mugs, and buys four of them in one order. */
  @BeforeEach
  void buy() {
    ada = user(1_000);
    mug = option(10, 5);
    order = engine.orders().checkout(cart(ada, mug, 4)).orElseThrow().id();
  }

  private Instant later() {
    clock.advance(Duration.ofMinutes(1));
    return clock.instant();
  }

  private Shipment ship(long units, String key) {
    return engine.orders().ship(order, NewShipment.of(mug, units), key).orElseThrow();
  }

  private Order current() {
    return engine.orders().find(order).orElseThrow();
  }

  private Outcome<Refund> refund(ReturnedItem... items) {
    return engine.orders().grantRefund(order, NewRefund.empty().items(List.of(items)), newKey());
  }

  private void count(long units) {
    engine.catalog().setStockOnHand(mug, units).orElseThrow();
  }

  private void count(long units, Instant at) {
    engine.catalog().setStockOnHand(mug, units, at).orElseThrow();
  }

  private void assertLevel(long onHand, long reserved, long available) {
    long shortage = reserved + available - onHand;
    assertThat(engine.catalog().stockLevel(mug))
        .contains(new StockLevel(mug, onHand, reserved, available, shortage));
  }

  private List<EventType> eventsAfterCheckout() {
    return StoreInvariants.rows(store.queries(), Table.EVENTS).stream()
        .filter(event -> event.subjectId() == order.value() && event.version() > 1)
        .sorted(Comparator.comparingLong(EventRow::version))
        .map(EventRow::type)
        .toList();
  }

  @Test
  void firstParcelLeavesTheOtherUnitsReserved() {
    Shipment first = ship(1, "parcel-1");
    count(4);

    assertLevel(4, 3, 1);
    assertThat(ship(1, "parcel-1")).isEqualTo(first);
    assertThat(current().items())
        .extracting(OrderItem::shipped, OrderItem::toShip)
        .containsExactly(tuple(1L, 3L));
    assertThat(current().shippedAt()).isNull();
    OrderQuery toShip = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.orders().page(toShip, PageRequest.oldestFirst(9)).items())
        .containsExactly(current());
    assertRejected(() -> engine.orders().cancel(order), new AlreadyShipped(order, START));
    assertRejected(
        () -> engine.orders().ship(order, NewShipment.of(mug, 2), "parcel-1"),
        new KeyReused("parcel-1"));
    assertRejected(
        () -> engine.orders().ship(order, NewShipment.of(mug, 4), "parcel-2"),
        new TooManyShipped(order, mug, 4, 3));
  }

  @Test
  void lastParcelCompletesTheOrder() {
    Shipment first =
        engine.orders().ship(order, NewShipment.of(mug, 1).reference("1Z"), "k").orElseThrow();
    Instant then = later();

    Order shipped = engine.orders().ship(order).orElseThrow();

    assertThat(shipped.state()).isEqualTo(OrderState.SHIPPED);
    assertThat(shipped.shippedAt()).isEqualTo(then);
    assertThat(engine.orders().details(order).orElseThrow().shipments())
        .startsWith(first)
        .extracting(Shipment::items, Shipment::reference)
        .containsExactly(
            tuple(List.of(new ShipmentItem(mug, 1)), "1Z"),
            tuple(List.of(new ShipmentItem(mug, 3)), null));
    assertThat(eventsAfterCheckout())
        .containsExactly(EventType.ORDER_PARTLY_SHIPPED, EventType.ORDER_SHIPPED);
    assertThat(engine.balances().history(ada, PageRequest.oldestFirst(9)).items()).hasSize(2);
    assertLevel(1, 0, 1);
  }

  @Test
  void eachUnitIsShippedOnceWhenParcelsAreShippedConcurrently() {
    List<Boolean> accepted =
        ConcurrentCallers.run(
            6, i -> engine.orders().ship(order, NewShipment.of(mug, 1), "k" + i).isAccepted());

    assertThat(accepted).filteredOn(each -> each).hasSize(4);
    assertThat(engine.orders().details(order).orElseThrow().shipments()).hasSize(4);
    assertThat(current().state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void orderAwaitsShipmentAgainAfterShipmentIsVoided() {
    count(5);
    engine.orders().ship(order).orElseThrow();
    Shipment mistake = engine.orders().details(order).orElseThrow().shipments().get(0);

    Order voided = engine.orders().voidShipment(order, mistake.id()).orElseThrow();

    assertThat(voided.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.orders().voidShipment(order, mistake.id()).orElseThrow()).isEqualTo(voided);
    assertThat(engine.orders().details(order).orElseThrow().shipments())
        .extracting(Shipment::id, Shipment::voidedAt)
        .containsExactly(tuple(mistake.id(), START.plusNanos(1_000)));
    assertLevel(5, 4, 1);
    engine.orders().cancel(order).orElseThrow();
    assertLevel(5, 0, 5);
    assertThat(eventsAfterCheckout())
        .containsExactly(
            EventType.ORDER_SHIPPED, EventType.ORDER_SHIPMENT_VOIDED, EventType.ORDER_CANCELLED);
  }

  @Test
  void unitsAreReservedAgainWhenShipmentIsVoidedAfterStockCount() {
    Shipment mistake = ship(4, "k");
    count(5);
    assertLevel(5, 0, 5);

    engine.orders().voidShipment(order, mistake.id()).orElseThrow();

    assertLevel(5, 4, 1);
  }

  @Test
  void shipmentWithReturnedUnitsCannotBeVoided() {
    Shipment parcel = ship(2, "k");
    refund(ReturnedItem.toStock(mug, 1).fromCustomer()).orElseThrow();

    assertRejected(
        () -> engine.orders().voidShipment(order, parcel.id()),
        new ShipmentNotVoidable(order, parcel.id(), OrderStatus.PAID));
    assertRejected(() -> engine.orders().voidShipment(order, 0), new ShipmentNotFound(order, 0));
  }

  @Test
  void ambiguousRefundOfPartlyShippedItemIsRejected() {
    ship(1, "k");

    assertRejected(
        () -> refund(ReturnedItem.toStock(mug, 1)), new AmbiguousReturn(order, mug, 1, 3));
    assertRejected(
        () -> refund(ReturnedItem.toStock(mug, 2).fromCustomer()),
        new TooManyReturned(order, mug, 2, 1));
    refund(ReturnedItem.toStock(mug, 1).neverShipped()).orElseThrow();
    assertLevel(4, 2, 2);
    refund(ReturnedItem.toStock(mug, 1).fromCustomer()).orElseThrow();
    assertLevel(5, 2, 3);
    assertThat(current().items())
        .extracting(OrderItem::shipped, OrderItem::toShip)
        .containsExactly(tuple(1L, 2L));
  }

  @Test
  void orderBecomesShippedWhenRemainingUnitsAreRefunded() {
    Shipment only = ship(1, "k");

    refund(ReturnedItem.discarded(mug, 3).neverShipped()).orElseThrow();

    assertThat(current().state()).isEqualTo(OrderState.SHIPPED);
    assertThat(engine.orders().details(order).orElseThrow().shipments()).containsExactly(only);
    assertThat(eventsAfterCheckout())
        .containsExactly(
            EventType.ORDER_PARTLY_SHIPPED, EventType.ORDER_REFUNDED, EventType.ORDER_SHIPPED);
    assertThat(engine.catalog().stockHistory(mug, PageRequest.oldestFirst(9)).items())
        .extracting(StockEntry::units)
        .containsExactly(5L, -4L);
    assertLevel(1, 0, 1);
  }

  @Test
  void partlyShippedUnpaidOrderCanBeReturned() {
    order = engine.orders().place(cart(ada, mug, 1).item(option(10, 1), 1)).orElseThrow().id();
    engine.orders().acceptUnpaid(order).orElseThrow();
    Shipment parcel = ship(1, "k");

    engine.orders().returnUnpaid(order).orElseThrow();

    assertLevel(5, 4, 1);
    assertRejected(
        () -> engine.orders().voidShipment(order, parcel.id()),
        new ShipmentNotVoidable(order, parcel.id(), OrderStatus.CANCELLED));
  }

  @Test
  @Tag("storage")
  void backdatedStockCountIsReducedByLaterShipments() {
    Instant counted = later();
    later();
    engine.orders().ship(order).orElseThrow();

    count(9, counted);
    assertLevel(5, 0, 5);
    List<Row> once = rows();
    count(9, counted);
    count(20, counted.minusSeconds(1));

    assertThat(rows()).isEqualTo(once);
  }

  @Test
  @Tag("storage")
  void backdatedStockCountIsAdjustedForLaterStockMovements() {
    ship(1, "before");
    Instant counted = later();
    later();
    ship(2, "after");
    engine.orders().voidShipment(order, ship(1, "mistake").id()).orElseThrow();
    refund(ReturnedItem.toStock(mug, 1).fromCustomer(), ReturnedItem.toStock(mug, 1).neverShipped())
        .orElseThrow();
    engine.catalog().adjustStock(mug, 10).orElseThrow();
    engine.catalog().adjustStock(mug, -3).orElseThrow();

    count(20, counted);

    assertLevel(20 - 2 + 1 + 10 - 3, 0, 26);
  }

  @Test
  @Tag("storage")
  void laterWriteOffIsSubtractedOnceFromBackdatedStockCount() {
    Instant counted = later();
    later();
    engine.orders().withoutRestocking().cancel(order).orElseThrow();

    count(0, counted);
    assertLevel(0, 0, 0);
    count(9, counted.plusSeconds(1));
    assertLevel(5, 0, 5);
  }

  @Test
  void backdatedStockCountIsReducedByWriteOffEvenDuringShortage() {
    Instant counted = later();
    later();
    engine.orders().withoutRestocking().cancel(order).orElseThrow();
    OrderId oversold = engine.orders().checkout(cart(ada, mug, 1)).orElseThrow().id();

    count(4, counted);
    engine.orders().cancel(oversold).orElseThrow();

    assertLevel(0, 0, 0);
  }

  @Test
  void stockCountWithoutTimestampSupersedesEarlierCounts() {
    Instant earlier = later();
    later();
    count(5);

    count(9, earlier);
    assertLevel(5, 4, 1);
    count(7);
    assertLevel(7, 4, 3);
  }

  @Test
  void stockCountIsRejectedIfTooOldOrInFuture() {
    Instant counted = later();
    clock.advance(Duration.ofDays(7).plusSeconds(1));

    assertRejected(
        () -> engine.catalog().setStockOnHand(mug, 9, counted), new CountTooOld(mug, counted));
    assertBadArgument(() -> count(9, clock.instant().plusSeconds(301)), "countedAt", "future");
  }

  private void countWhile(long units, Runnable other) {
    var interleaving = new InterleavingStore(store);
    OrderingEngine counting = engine(interleaving, clock);
    interleaving.beforeNextCommit(other);
    counting.catalog().setStockOnHand(mug, units).orElseThrow();
  }

  @Test
  void writeOffIsSubtractedOnceDuringConcurrentStockCount() {
    countWhile(0, () -> engine.orders().withoutRestocking().cancel(order).orElseThrow());

    assertLevel(0, 0, 0);
  }

  @Test
  void unitsAreRestoredOnceWhenShipmentIsVoidedDuringStockCount() {
    Shipment mistake = ship(4, "k");
    later();

    countWhile(5, () -> engine.orders().voidShipment(order, mistake.id()).orElseThrow());

    assertLevel(5, 4, 1);
  }
}
