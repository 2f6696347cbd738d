package io.orderingengine.internal.order.model;

/**
 * What an order's own row tells about its edits.
 *
 * @param count the number of edits, including pending and dropped ones
 * @param pendingAmount the difference that the last edit awaits, or zero
 */
public record EditStatus(long count, long pendingAmount) {
  public static final EditStatus NONE = new EditStatus(0, 0);

  public boolean isPending() {
    return pendingAmount > 0;
  }

  EditStatus awaiting(long amount) {
    return new EditStatus(count, amount);
  }
}
