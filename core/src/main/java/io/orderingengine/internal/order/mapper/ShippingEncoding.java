package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.ChangeType;
import io.orderingengine.internal.order.model.Goods;
import io.orderingengine.internal.order.model.ShipmentLine;
import io.orderingengine.internal.order.model.Units;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ShipmentItemRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Stores where an item's units are. A whole order that ships without a list of items gets only
 * {@code shipped_at}, as in all earlier versions; see {@link OrderRows#shipmentItems}. Any other
 * shipment is <i>itemized</i>: it has one row per item, and the items store their shipped and
 * returned units. A shipment becomes itemized when it changes, or when more units must ship.
 */
final class ShippingEncoding {
  private ShippingEncoding() {}

  static Units units(OrderItemRow item, @Nullable Instant shippedAt) {
    return new Units(
        item.quantity(),
        item.unitsShipped(shippedAt),
        item.refunded(),
        item.unitsReturned(shippedAt),
        item.restocked());
  }

  static ShipmentLine line(ShipmentItemRow row) {
    return new ShipmentLine(
        row.shipmentId(),
        row.orderItemId(),
        row.productDetailId(),
        row.quantity(),
        row.reference(),
        row.createdAt(),
        row.voidedAt());
  }

  static ShipmentItemRow row(long id, long shipmentId, long orderId, ShipmentLine line) {
    return new ShipmentItemRow(
        id,
        shipmentId,
        orderId,
        line.lineId(),
        line.optionId(),
        line.units(),
        line.reference(),
        line.shippedAt(),
        line.voidedAt());
  }

  /** Returns whether a new shipment needs rows. */
  static boolean isItemized(ChangeType change, OrderRows stored) {
    return change != ChangeType.SHIPPED_REST || stored.hasShipmentItems();
  }

  /**
   * Returns an item's row with the units of its line, or the same row if it still tells them.
   *
   * @param isItemized whether the change has written a shipment row for the item, or exchanged it
   */
  static OrderItemRow encode(
      OrderItemRow item, Goods before, Goods after, boolean isItemized, Instant now) {
    Units was = before.line(item.id()).units();
    Units is = after.line(item.id()).units();
    // Without the column, units that were refunded before shipping would count as returns
    // afterwards.
    boolean becomesAmbiguous =
        before.shippedAt() == null
            && after.shippedAt() != null
            && is.takenBack() > 0
            && item.returned() == null;
    OrderItemRow row =
        is.takenBack() == was.takenBack()
            ? item
            : item.refund(is.takenBack() - was.takenBack(), is.restocked() - was.restocked(), now);
    return isItemized || is.returned() != was.returned() || becomesAmbiguous
        ? row.withShipping(isItemized ? (Long) is.shipped() : item.shipped(), is.returned(), now)
        : row;
  }
}
