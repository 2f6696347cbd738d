package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The results of the engine's dry runs for one order. Each call queries the store, so lists do not
 * use this class.
 */
record OrderPreview(OrderingEngine engine, Order order) {
  Preview<Order> cancel() {
    return change(() -> orders().cancel(order.id())).ifUnknown(BulkCommand.CANCEL.appliesTo(order));
  }

  Preview<Order> returnUnpaid() {
    return change(() -> orders().returnUnpaid(order.id()))
        .ifUnknown(order.status() == OrderStatus.PLACED && ShipmentActions.hasShippedUnits(order));
  }

  Preview<Order> returnAllUnpaid() {
    return change(() -> orders().returnAllUnpaid(order.id()));
  }

  Preview<Order> acceptUnpaid() {
    return change(() -> orders().acceptUnpaid(order.id()))
        .ifUnknown(order.state() == OrderState.AWAITING_PAYMENT);
  }

  Preview<Order> voidShipment(Shipment shipment) {
    return change(() -> orders().voidShipment(order.id(), shipment.id()))
        .ifUnknown(ShipmentActions.isActive(order, shipment));
  }

  Preview<Order> writeOff() {
    return change(() -> engine.payments().dryRun().writeOff(order.id()))
        .ifUnknown(order.toPay().isPositive());
  }

  Preview<Order> receive(PaymentEvent payment) {
    return change(() -> engine.payments().dryRun().record(order.id(), payment));
  }

  Preview<Order> exchange(ReturnedItem units, ProductOptionId replacement) {
    return change(() -> orders().exchange(order.id(), units, replacement, "preview"));
  }

  Preview<Refund> waive() {
    return Preview.of(() -> orders().waive(order.id(), "preview"))
        .ifUnknown(WaiverFallback.appliesTo(order));
  }

  Optional<Refund> refundRest() {
    Money rest = order.refundableAmount();
    return rest.isPositive()
        ? Preview.of(() -> orders().refund(order.id(), rest)).result()
        : Optional.empty();
  }

  /** Previews the refund of one unit. The result is empty if the order has no unit left. */
  Optional<Preview<Refund>> refundAnItem() {
    return OptionUnits.remaining(order)
        .findFirst()
        .map(
            units ->
                Preview.of(() -> orders().refundItems(order.id(), List.of(units.returned(1, true))))
                    .ifUnknown(
                        order.status() != OrderStatus.CANCELLED
                            && order.state() != OrderState.AWAITING_PAYMENT));
  }

  /** Returns whether the order holds provider money, and the application supports store credit. */
  boolean offersStoreCredit() {
    return order.heldFromProviders().isPositive()
        && Preview.of(() -> orders().asStoreCredit().cancel(order.id())).isKnown();
  }

  /** Returns how much less money the order holds after a command. */
  Money released(Order after) {
    return held(order).minus(held(after));
  }

  static Money held(Order order) {
    return order.heldFromBalance().plus(order.heldFromProviders());
  }

  private Orders orders() {
    return engine.orders().dryRun();
  }

  private Preview<Order> change(Supplier<Outcome<Order>> dryRun) {
    return Preview.of(dryRun).onlyIf(after -> after.version() != order.version());
  }
}
