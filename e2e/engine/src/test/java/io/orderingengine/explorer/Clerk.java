package io.orderingengine.explorer;

import static io.orderingengine.contract.support.TestKeys.newKey;

import io.orderingengine.catalog.StockLevel;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ShipmentNeedsKey;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Records what has happened with the documented calls. The engine must accept every fact. */
final class Clerk {
  /** A further order, for units that left although the first order no longer had them. */
  static final class Invoice {
    final OrderId id;
    long units;
    long paid;

    /** The part of {@link #paid} that came from the balance. */
    long collected;

    Invoice(OrderId id, long units) {
      this.id = id;
      this.units = units;
    }
  }

  private final SmallShop shop;
  private final Orders orders;
  final List<Invoice> invoices = new ArrayList<>();

  /** The units of the first order that the customer has, as far as the shop has recorded. */
  long delivered;

  private boolean mustCount;

  /** Whether a refused parcel made the order paid, because earlier payments covered the rest. */
  private boolean isPaidByRefusal;

  Clerk(SmallShop shop, Orders orders) {
    this.shop = shop;
    this.orders = orders;
  }

  void recordWebhooks() {
    while (!shop.provider.unrecorded.isEmpty()) {
      record(shop.provider.unrecorded.removeFirst());
    }
  }

  /** Records the newest webhook, which overtakes any that are late. */
  void recordLastWebhook() {
    record(shop.provider.unrecorded.removeLast());
  }

  private void record(PaymentEvent event) {
    shop.watch(() -> shop.payments.record(shop.id, event).orElseThrow());
    shop.require(
        shop.engine.payments().record(shop.id, event).wasReplayed(),
        "a duplicate webhook changes nothing");
  }

  void recordParcels() {
    while (!shop.warehouse.unrecorded.isEmpty()) {
      Warehouse.Movement next = shop.warehouse.unrecorded.remove();
      shop.watch(() -> record(next));
    }
    if (mustCount) {
      mustCount = false;
      count();
    }
  }

  private void record(Warehouse.Movement movement) {
    switch (movement.direction()) {
      case LEFT -> recordDeparture(movement.units());
      case RETURNED -> recordReturn(movement.units());
      case REFUSED -> recordRefusal(movement.units());
    }
  }

  /** Counts the shelf. As stock.md demands, shipments and returns are recorded first. */
  void count() {
    recordParcels();
    shop.warehouse.countedAt = shop.clock.instant();
    shop.engine.catalog().setStockOnHand(shop.mug, shop.warehouse.shelf).orElseThrow();
  }

  void setBothFigures(long expected) {
    recordParcels();
    shop.warehouse.countedAt = shop.clock.instant();
    shop.warehouse.expected = expected;
    shop.engine
        .catalog()
        .setStockLevel(shop.mug, shop.warehouse.shelf, expected, null)
        .orElseThrow();
  }

  void announce(long units) {
    shop.warehouse.expected += units;
    shop.engine.catalog().adjustIncoming(shop.mug, units, shop.newId()).orElseThrow();
  }

  void receiveOneUnit(boolean isCounted) {
    shop.warehouse.expected--;
    shop.warehouse.shelf++;
    if (isCounted) {
      count();
    } else {
      shop.engine.catalog().adjustStock(shop.mug, 1, shop.newId()).orElseThrow();
    }
  }

  void recordLateCount() {
    Warehouse.Count count = shop.warehouse.lateCount;
    var level = shop.engine.catalog().setStockOnHand(shop.mug, count.units(), count.time());
    shop.require(level.orElseThrow().onHand() >= 0, "a count leaves no negative stock");
    shop.warehouse.lateCount = null;
  }

  private void recordDeparture(long units) {
    long ordered = Math.min(units, shop.toShip());
    if (ordered > 0) {
      ship(ordered);
    }
    if (units > ordered) {
      invoice(units - ordered);
    }
  }

  private void ship(long units) {
    if (shop.order().state() == OrderState.AWAITING_PAYMENT) {
      orders.acceptUnpaid(shop.id).orElseThrow();
    }
    boolean isReversed = shop.order().state() == OrderState.PAYMENT_REVERSED;
    NewShipment parcel = NewShipment.of(shop.mug, units);
    Outcome<?> plain =
        units == shop.toShip() ? orders.ship(shop.id) : orders.ship(shop.id, parcel, shop.newId());
    if (plain.rejection().orElse(null) instanceof ShipmentNeedsKey) {
      plain = orders.ship(shop.id, parcel, shop.newId());
    }
    shop.require(
        plain.isAccepted() != (isReversed || shop.isHeld),
        "exactly a chargeback or a hold stops a plain shipment");
    if (!plain.isAccepted()) {
      shop.mustAccept(
          orders.ship(shop.id, parcel.alreadyLeft(), shop.newId()),
          "a parcel that has left can be recorded");
    }
    delivered += units;
  }

  /** Places, accepts and ships a further order for units that have left. */
  private void invoice(long units) {
    StockLevel level = shop.stock();
    if (level.available() < units) {
      long missing = units - level.available() + level.shortage();
      shop.engine.catalog().adjustStock(shop.mug, missing).orElseThrow();
      mustCount = true;
    }
    OrderId id = orders.place(Checkout.by(shop.user).item(shop.mug, units)).orElseThrow().id();
    orders.acceptUnpaid(id).orElseThrow();
    orders.ship(id).orElseThrow();
    invoices.add(new Invoice(id, units));
  }

  private void recordReturn(long units) {
    long ordered = Math.min(units, delivered);
    if (ordered > 0) {
      refund(shop.id, ordered);
      delivered -= ordered;
      shop.bill.remove(ordered);
    }
    long rest = units - ordered;
    for (Invoice invoice : invoices) {
      long invoiced = Math.min(rest, invoice.units);
      if (invoiced > 0) {
        refund(invoice.id, invoiced);
        invoice.units -= invoiced;
        rest -= invoiced;
      }
    }
  }

  private void refund(OrderId id, long units) {
    ReturnedItem item = ReturnedItem.toStock(shop.mug, units).fromCustomer();
    shop.mustAccept(
        orders.grantRefund(id, NewRefund.empty().item(item), newKey()), "a return can be recorded");
  }

  private void recordRefusal(long units) {
    long parcels = shop.shipments().size();
    if (parcels > 1 && units == delivered && (isUnpaid() || isPaidByRefusal)) {
      endUnpaid(orders.returnAllUnpaid(shop.id));
      return;
    }
    boolean wasUnpaid = isUnpaid();
    boolean isOnlyParcel = parcels == 1 && units == delivered;
    if (!isOnlyParcel || !isUnpaid()) {
      recordReturn(units);
      isPaidByRefusal |= wasUnpaid && shop.order().status() == OrderStatus.PAID;
    }
    if (parcels > 0 && (isOnlyParcel || delivered == 0) && isUnpaid()) {
      returnUnpaid();
    }
  }

  void recordLostParcels() {
    shop.warehouse.parcels.clear();
    shop.watch(() -> endUnpaid(orders.withoutRestocking().returnAllUnpaid(shop.id)));
  }

  void returnUnpaid() {
    endUnpaid(orders.returnUnpaid(shop.id));
  }

  private void endUnpaid(Outcome<?> outcome) {
    if (shop.mustAccept(outcome, "refused parcels end an unpaid order")) {
      delivered = 0;
      shop.cancelled();
    }
  }

  boolean hasRecordedAllParcels() {
    return delivered > 0
        && shop.warehouse.withCustomer() == delivered
        && shop.warehouse.unrecorded.isEmpty();
  }

  boolean isUnpaid() {
    return shop.order().status() == OrderStatus.PLACED;
  }

  List<Object> state() {
    return List.of(
        delivered, isPaidByRefusal, invoices.stream().map(invoice -> invoice.units).toList());
  }
}
