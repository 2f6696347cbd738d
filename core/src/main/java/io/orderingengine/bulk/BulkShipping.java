package io.orderingengine.bulk;

import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Shipment;

/**
 * Creates the commands that record parcels in a bulk job. Thread-safe.
 *
 * <p>Only the engine implements this interface, and any version may add methods.
 */
public interface BulkShipping {

  /**
   * Records a parcel, like {@link Orders#ship(OrderId, NewShipment, String)}. A parcel that ships
   * only {@linkplain NewShipment#ifReady if it is ready} sees the earlier parcels of its job.
   */
  BulkCommand<Shipment> ship(OrderId orderId, NewShipment shipment, String key);

  /** Returns a view that requires this version of the order, like {@link Orders#ifVersion}. */
  BulkShipping ifVersion(long version);

  /** Returns a view that stores a reason with its parcels, like {@link Orders#withReason}. */
  BulkShipping withReason(String reason);
}
