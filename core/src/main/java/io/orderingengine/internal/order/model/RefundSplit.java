package io.orderingengine.internal.order.model;

/**
 * The refunds before an edit has changed an order's payments. Their split is final, because the new
 * payments would otherwise take money back from the balance.
 *
 * @param toBalance the part of the total that went to the balance
 */
public record RefundSplit(long total, long toBalance) {
  public static final RefundSplit NONE = new RefundSplit(0, 0);

  long toProviders() {
    return total - toBalance;
  }
}
