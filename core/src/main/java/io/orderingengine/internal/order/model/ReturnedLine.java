package io.orderingengine.internal.order.model;

/** Units of one line that are refunded, and the parts of their value. */
public record ReturnedLine(
    long lineId, long units, long price, long discountShare, long charge, long withheld) {

  public long amount() {
    return price - discountShare + charge - withheld;
  }
}
