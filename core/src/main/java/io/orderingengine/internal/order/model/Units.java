package io.orderingengine.internal.order.model;

import io.orderingengine.order.ReturnedItem;

/**
 * Where the units of one line are.
 *
 * @param shipped the units that were shipped, including those that came back
 * @param takenBack the units that were refunded or exchanged
 * @param returned the units among {@code takenBack} that had been shipped
 * @param restocked the units among {@code takenBack} that went back on sale
 */
public record Units(long ordered, long shipped, long takenBack, long returned, long restocked) {

  /** Returns the units that were not taken back. */
  public long remaining() {
    return ordered - takenBack;
  }

  public long withCustomer() {
    return shipped - returned;
  }

  public long toShip() {
    return remaining() - withCustomer();
  }

  long at(ReturnedItem.Origin origin) {
    return origin == ReturnedItem.Origin.FROM_CUSTOMER ? withCustomer() : toShip();
  }

  Units shipping(long units) {
    return new Units(ordered, shipped + units, takenBack, returned, restocked);
  }

  Units takingBack(long units, long toStock, ReturnedItem.Origin origin) {
    long fromCustomer = origin == ReturnedItem.Origin.FROM_CUSTOMER ? units : 0;
    return new Units(
        ordered, shipped, takenBack + units, returned + fromCustomer, restocked + toStock);
  }
}
