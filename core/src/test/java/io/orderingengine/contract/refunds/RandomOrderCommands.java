package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.stock.WarehouseOrderModel;
import io.orderingengine.contract.stock.WarehouseOrderModel.Line;
import io.orderingengine.contract.stock.WarehouseOrderModel.Parcel;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.SeveralShipments;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Runs random commands on an existing order. Each command calls the engine and then updates the
 * model. A command that does not apply to the order's state does nothing. Not thread-safe.
 */
public final class RandomOrderCommands {
  private final Random random;
  private final Orders orders;
  private final WarehouseOrderModel order;
  private final Instant now;
  private final Consumer<String> log;

  public RandomOrderCommands(
      Random random, Orders orders, WarehouseOrderModel order, Instant now, Consumer<String> log) {
    this.random = random;
    this.orders = orders;
    this.order = order;
    this.now = now;
    this.log = text -> log.accept(text + " of order " + order.id);
  }

  public void runAny() {
    switch (random.nextInt(13)) {
      case 0, 1, 2 -> ship(/* isMistake= */ false);
      case 3, 4 -> ship(/* isMistake= */ true);
      case 5, 6 -> voidMistake();
      case 7, 8, 9 -> refund();
      case 10, 11 -> cancel(random.nextBoolean());
      default -> payOrAccept();
    }
  }

  private long upTo(long most) {
    return most <= 0 ? 0 : 1 + random.nextLong(most);
  }

  private void payOrAccept() {
    if (order.finalState != null || order.isPaid) {
      return;
    }
    if (order.isAccepted || random.nextBoolean()) {
      log.accept("pay");
      orders.pay(order.id).orElseThrow();
      order.isPaid = true;
    } else {
      log.accept("acceptUnpaid");
      orders.acceptUnpaid(order.id).orElseThrow();
      order.isAccepted = true;
    }
  }

  public void ship(boolean isMistake) {
    if (order.state() != OrderState.AWAITING_SHIPMENT) {
      payOrAccept();
      return;
    }
    boolean wantsRest = random.nextInt(3) == 0;
    Map<Line, Long> units = new LinkedHashMap<>();
    for (Line line : order.lines) {
      long most = isMistake ? line.toShip() : Math.min(line.toShip(), line.shelf.units());
      units.put(line, wantsRest ? most : random.nextLong(most + 1));
    }
    boolean isRest = wantsRest && units.entrySet().stream().allMatch(RandomOrderCommands::isRest);
    units.values().removeIf(quantity -> quantity == 0);
    if (!units.isEmpty()) {
      log.accept((isMistake ? "mistaken " : "") + (isRest ? "ship " : "parcel ") + items(units));
      order.parcels.add(isRest ? shipRest(units, isMistake) : shipLines(units, isMistake));
      units.forEach((line, quantity) -> line.shelf.move(isMistake ? 0 : -quantity));
      order.updateShippedAt(now);
    }
  }

  private static boolean isRest(Map.Entry<Line, Long> units) {
    return units.getValue() == units.getKey().toShip();
  }

  private static List<ShipmentItem> items(Map<Line, Long> units) {
    return units.entrySet().stream()
        .map(each -> new ShipmentItem(each.getKey().shelf.option, each.getValue()))
        .toList();
  }

  private Parcel shipRest(Map<Line, Long> units, boolean isMistake) {
    orders.ship(order.id).orElseThrow();
    long id = orders.details(order.id).orElseThrow().shipments().get(order.parcels.size()).id();
    return new Parcel(id, units, null, now, isMistake);
  }

  private Parcel shipLines(Map<Line, Long> units, boolean isMistake) {
    String key = "parcel-" + order.id + "-" + order.parcels.size();
    var parcel = new NewShipment(items(units), random.nextBoolean() ? key : null, false, false);
    Shipment shipment = orders.ship(order.id, parcel, key).orElseThrow();
    if (random.nextInt(4) == 0) {
      assertThat(orders.ship(order.id, parcel, key).orElseThrow()).isEqualTo(shipment);
    }
    return new Parcel(shipment.id(), units, parcel.reference(), now, isMistake);
  }

  /**
   * Voids one of the shipments that were recorded by mistake, chosen at random. The chosen shipment
   * might already be voided.
   */
  private void voidMistake() {
    List<Parcel> mistakes = order.parcels.stream().filter(parcel -> parcel.isMistake).toList();
    if (order.finalState == null && !mistakes.isEmpty()) {
      voidParcel(mistakes.get(random.nextInt(mistakes.size())));
    }
  }

  public void voidAllMistakes() {
    Instant time = now;
    for (Parcel parcel : order.validParcels().filter(each -> each.isMistake).toList()) {
      voidParcel(parcel);
      parcel.voidedAt = time;
      time = time.plus(1, ChronoUnit.MICROS); // the next change follows this one
    }
  }

  private void voidParcel(Parcel parcel) {
    log.accept("void " + items(parcel.units));
    orders.voidShipment(order.id, parcel.id).orElseThrow();
    parcel.voidedAt = Objects.requireNonNullElse(parcel.voidedAt, now);
    order.updateShippedAt(now);
  }

  private void refund() {
    Line line = order.lines.get(random.nextInt(order.lines.size()));
    boolean isFromCustomer = random.nextBoolean();
    long quantity = upTo(isFromCustomer ? line.withCustomer() : line.toShip());
    if (order.finalState != null || order.state() == OrderState.AWAITING_PAYMENT || quantity == 0) {
      return;
    }
    ProductOptionId option = line.shelf.option;
    ReturnedItem item =
        random.nextBoolean()
            ? ReturnedItem.toStock(option, quantity)
            : ReturnedItem.discarded(option, quantity);
    boolean isAmbiguous = line.toShip() > 0 && line.shipped() > line.returned;
    if (isAmbiguous || random.nextBoolean()) {
      item = isFromCustomer ? item.fromCustomer() : item.neverShipped();
    }
    log.accept((isFromCustomer ? "return " : "refund ") + item);
    orders.grantRefund(order.id, NewRefund.empty().item(item), newKey()).orElseThrow();
    refunded(line, item, isFromCustomer);
  }

  private void refunded(Line line, ReturnedItem item, boolean isFromCustomer) {
    if (isFromCustomer) {
      line.shelf.move(item.restocked() ? item.quantity() : 0);
      line.returned += item.quantity();
    } else {
      if (!item.restocked()) {
        line.shelf.writeOff(item.quantity(), now);
      }
      line.neverShipped += item.quantity();
    }
    if (!order.isPaid && order.value() == 0) {
      order.finalState = OrderState.CANCELLED;
    }
    order.updateShippedAt(now);
  }

  public void cancel(boolean restocks) {
    if (order.finalState != null || order.value() == 0) {
      return;
    }
    Orders view = restocks ? orders : orders.withoutRestocking();
    String how = restocks ? "" : "WithoutRestocking";
    if (!order.hasShipped()) {
      log.accept("cancel" + how);
      view.cancel(order.id).orElseThrow();
      cancelled(restocks);
    } else if (!order.isPaid
        && order.validParcels().count() > 1
        && order.lines.stream().anyMatch(line -> line.shipped() > line.returned)) {
      assertThat(view.returnUnpaid(order.id).rejection())
          .containsInstanceOf(SeveralShipments.class);
    } else if (!order.isPaid && !order.hasMistake()) {
      log.accept("returnUnpaid" + how);
      view.returnUnpaid(order.id).orElseThrow();
      cancelled(restocks);
    } else {
      log.accept("rejectedCancel");
      assertThat(view.cancel(order.id).rejection()).containsInstanceOf(AlreadyShipped.class);
    }
  }

  private void cancelled(boolean restocks) {
    for (Line line : order.lines) {
      if (restocks) {
        line.shelf.move(line.withCustomer());
      } else if (!order.hasShipped()) { // of a partly shipped order, only the parcels are lost
        line.shelf.writeOff(line.toShip(), now);
      }
    }
    order.finalState = OrderState.CANCELLED;
  }
}
