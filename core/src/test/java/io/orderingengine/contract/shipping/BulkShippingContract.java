package io.orderingengine.contract.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import io.orderingengine.spi.Row;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the parcels of a bulk job. */
@Tag("storage")
abstract class BulkShippingContract extends StoreContract {

  private static final NewShipment READY = NewShipment.ofRest().ifReady();

  private record Parcel(OrderId order, NewShipment shipment, String key) {}

  private List<Outcome<Shipment>> ship(List<Parcel> parcels) {
    List<Outcome<Shipment>> outcomes = new ArrayList<>();
    engine.inBulk(
        parcels,
        (bulk, parcel) -> bulk.ship(parcel.order, parcel.shipment, parcel.key),
        (parcel, outcome) -> outcomes.add(outcome));
    return outcomes;
  }

  private static List<String> results(List<Outcome<Shipment>> outcomes) {
    return outcomes.stream().map(each -> each.fold(value -> "ok", Rejection::code)).toList();
  }

  private OrderId buy(UserId user, ProductOptionId option, long units) {
    return engine.orders().checkout(cart(user, option, units)).orElseThrow().id();
  }

  private List<Shipment> shipments(OrderId order) {
    return engine.orders().details(order).orElseThrow().shipments();
  }

  @Test
  void eachParcelHasItsOwnOutcomeAndARepeatedFileShipsNothing() {
    ProductOptionId mug = option(100, 9);
    UserId ada = user(900);
    OrderId twice = buy(ada, mug, 2);
    OrderId held = buy(ada, mug, 1);
    OrderId other = buy(ada, mug, 1);
    engine.orders().hold(held, "review").orElseThrow();
    List<Parcel> file =
        List.of(
            new Parcel(twice, NewShipment.of(mug, 1).reference("1Z1"), "a"),
            new Parcel(twice, NewShipment.ofRest().reference("1Z2"), "b"),
            new Parcel(held, READY, "c"),
            new Parcel(OrderId.of(987_654), READY, "d"),
            new Parcel(other, READY, "a"),
            new Parcel(other, READY, ""),
            new Parcel(other, READY, "e"),
            new Parcel(other, READY, "e"));

    List<Outcome<Shipment>> first = ship(file);
    List<Row> shipped = rows();
    List<Outcome<Shipment>> second = ship(file);

    assertThat(results(first))
        .containsExactly(
            "ok",
            "ok",
            "ORDER_ON_HOLD",
            "ORDER_NOT_FOUND",
            "KEY_REUSED",
            "INVALID_ITEM",
            "ok",
            "ok");
    assertThat(shipments(twice))
        .containsExactly(first.get(0).orElseThrow(), first.get(1).orElseThrow());
    assertThat(shipments(other)).containsExactly(first.get(7).orElseThrow());
    assertThat(second)
        .isEqualTo(first)
        .filteredOn(Outcome::isAccepted)
        .allMatch(Outcome::wasReplayed);
    assertThat(rows()).isEqualTo(shipped);
    assertThat(engine.orders().ship(other, READY, "e")).isEqualTo(first.get(6));
  }

  @Test
  void parcelThatTakesWaitingUnitsMakesOnlyTheLaterParcelsWait() {
    ProductOptionId mug = option(100, 4);
    UserId ada = user(900);
    List<OrderId> orders = Stream.generate(() -> buy(ada, mug, 1)).limit(4).toList();
    engine.catalog().setStockOnHand(mug, 3).orElseThrow();

    List<Outcome<Shipment>> outcomes =
        ship(
            List.of(
                new Parcel(orders.get(3), READY, "waits"),
                new Parcel(orders.get(2), READY, "ready"),
                new Parcel(orders.get(3), NewShipment.ofRest(), "forced"),
                new Parcel(orders.get(1), READY, "waits now"),
                new Parcel(orders.get(0), READY, "last")));

    assertThat(results(outcomes))
        .containsExactly("WAITS_FOR_STOCK", "ok", "ok", "WAITS_FOR_STOCK", "ok");
  }

  @Test
  void viewChecksTheVersionAndStoresTheReason() {
    Order order = engine.orders().checkout(cart(user(100), option(100, 1), 1)).orElseThrow();
    List<Outcome<Shipment>> outcomes = new ArrayList<>();

    engine.inBulk(
        List.of(order.version() + 1, order.version()),
        (bulk, version) ->
            bulk.withReason("by Ada").ifVersion(version).ship(order.id(), READY, "k" + version),
        (version, outcome) -> outcomes.add(outcome));

    assertThat(results(outcomes)).containsExactly("ORDER_CHANGED", "ok");
    assertThat(engine.orders().history(order.id()))
        .last()
        .returns("by Ada", OrderHistoryEntry::reason);
  }

  @Test
  void usedReferencesIgnoreCaseAndSeparators() {
    OrderId order = buy(user(100), option(100, 1), 1);
    engine.orders().ship(order, NewShipment.ofRest().reference("1Z-99 a"), "k").orElseThrow();

    assertThat(engine.orders().usedShipmentReferences(List.of("1z99A", "1Z99", "1Z-99-A", "2")))
        .containsExactlyInAnyOrder("1z99A", "1Z-99-A");
    assertThat(engine.orders().usedShipmentReferences(List.of())).isEmpty();
  }

  @Test
  void raceWithCountsHoldsAndEditsShipsNoUnitTwiceAndNoHeldOrder() throws Exception {
    ProductOptionId mug = option(100, 500);
    ProductOptionId cup = option(50, 500);
    UserId ada = user(100_000);
    List<OrderId> orders = Stream.generate(() -> buy(ada, mug, 2)).limit(24).toList();
    List<Parcel> file = orders.stream().map(id -> new Parcel(id, READY, "" + id)).toList();
    Set<OrderId> heldFirst = ConcurrentHashMap.newKeySet();
    Set<OrderId> edited = ConcurrentHashMap.newKeySet();
    NewEdit more = NewEdit.empty().add(cup, 1).fromBalance();
    Runnable inThrees =
        () -> IntStream.range(0, 8).forEach(i -> ship(file.subList(3 * i, 3 * i + 3)));
    List<Runnable> actors =
        List.of(
            inThrees,
            () -> ship(file),
            () ->
                orders.forEach(
                    id -> engine.catalog().setStockOnHand(mug, id.value() % 60).orElseThrow()),
            () ->
                IntStream.range(0, 8)
                    .mapToObj(i -> engine.orders().hold(orders.get(23 - 3 * i), "review"))
                    .filter(held -> held.isAccepted() && held.orElseThrow().shippedAt() == null)
                    .forEach(held -> heldFirst.add(held.orElseThrow().id())),
            () ->
                IntStream.range(0, 12)
                    .mapToObj(i -> orders.get(23 - 2 * i))
                    .filter(id -> engine.orders().edit(id, more, "" + id).isAccepted())
                    .forEach(edited::add));

    ExecutorService threads = Executors.newFixedThreadPool(actors.size());
    try {
      for (Future<Object> actor :
          threads.invokeAll(actors.stream().map(Executors::callable).toList())) {
        actor.get();
      }
    } finally {
      threads.shutdown();
    }
    engine.catalog().setStockOnHand(mug, 500).orElseThrow();
    ship(file);

    reopen();
    for (OrderId id : orders) {
      List<Long> units =
          shipments(id).stream()
              .map(parcel -> parcel.items().stream().mapToLong(ShipmentItem::quantity).sum())
              .toList();
      assertThat(units)
          .as("the parcels of order %s", id)
          .isEqualTo(heldFirst.contains(id) ? List.of() : List.of(edited.contains(id) ? 3L : 2L));
    }
    assertThat(engine.audit().drifts()).isEmpty();
  }
}
