package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotShippable;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/** The operations that ship an order, or correct a shipment. */
record ShippingOperations(
    OrderAggregate aggregate, OrderFacts order, OrderShipments shipments, DecisionContext context) {
  /** Ships all remaining units. */
  @Nullable Rejection ship() {
    if (order.units().shippedAt() != null) {
      return null;
    }
    if (!isShippable(false)) {
      return new NotShippable(aggregate.id(), order.status());
    }
    shipments.shipRest();
    aggregate.changed(OrderChangeType.SHIPPED);
    return null;
  }

  @Nullable Rejection ship(NewShipment shipment) {
    Rejection rejection =
        isShippable(Boolean.TRUE.equals(shipment.hasLeft()))
            ? shipments.ship(shipment)
            : new NotShippable(aggregate.id(), order.status());
    aggregate.changed(
        order.units().shippedAt() == null
            ? OrderChangeType.PARTLY_SHIPPED
            : OrderChangeType.SHIPPED);
    return rejection;
  }

  /**
   * Returns whether the order can be shipped. An order remains shippable after a money-only refund,
   * because the shop may give the goods away. A chargeback stops only a parcel that has not left.
   */
  private boolean isShippable(boolean hasLeft) {
    return order.lifecycle().isConfirmed()
        && (hasLeft || !order.isDueAgain())
        && order.units().shippedAt() == null
        && order.units().unreturnedUnits() > 0;
  }

  @Nullable Rejection voidShipment(long shipmentId, WriteOffs writeOffs) {
    Rejection rejection = shipments.voidShipment(shipmentId);
    if (!shipments.changed().isEmpty()) {
      writeOffs.end(order, context);
      aggregate.changed(OrderChangeType.SHIPMENT_VOIDED);
    }
    return rejection;
  }

  @Nullable Rejection changeShipmentReference(long shipmentId, @Nullable String reference) {
    Rejection rejection = shipments.changeReference(shipmentId, reference);
    if (!shipments.changed().isEmpty()) {
      aggregate.changed(OrderChangeType.REFERENCE_CHANGED);
    }
    return rejection;
  }
}
