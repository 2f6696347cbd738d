package io.orderingengine.report;

/**
 * How many items need an operator's attention. Each count stops at {@link #MAX_COUNT}, and {@link
 * Reports} has a method of the same name that lists the items. Immutable.
 *
 * @param stuckRefunds the refunds that need an operator or have waited long
 * @param reversedOrders the orders with money due after a chargeback or a double refund
 * @param overdueOrders the unpaid orders that maintenance should have cancelled
 * @param shortages the product options with a shortage
 * @param deadLetters the events whose delivery was given up
 * @param refundedUnshippedOrders the refunded orders that still reserve units
 * @param strandedBalances the balances of erased users that hold money
 */
public record OpenWork(
    int stuckRefunds,
    int reversedOrders,
    int overdueOrders,
    int shortages,
    int deadLetters,
    int refundedUnshippedOrders,
    int strandedBalances) {
  /** The highest count. It means "this many or more". */
  public static final int MAX_COUNT = 100;
}
