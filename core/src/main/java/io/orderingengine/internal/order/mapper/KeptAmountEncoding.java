package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.NullableAmounts.zeroIfNull;

import io.orderingengine.internal.order.model.Goods;
import io.orderingengine.internal.order.model.Refunds;
import io.orderingengine.internal.order.model.Refunds.Deduction;
import io.orderingengine.spi.OrderRow;

/**
 * Stores {@code kept_amount} as the withheld money plus the value that has passed to replacements.
 * Stored orders have this form, and some of them have refunds from schema version 8, which took
 * exchanged units for returned ones.
 */
final class KeptAmountEncoding {
  private KeptAmountEncoding() {}

  static long encode(long price, Goods goods, Refunds refunds) {
    return refunds.withheld() + passedOn(price - refunds.ofMoney(), goods);
  }

  static Refunds decode(OrderRow row, Goods goods, Deduction lastDeduction) {
    long ofMoney = zeroIfNull(row.otherRefunds());
    long passedOn = passedOn(row.paymentAmount() - ofMoney, goods);
    long withheld = zeroIfNull(row.keptAmount()) - passedOn;
    long repair = passedOn > 0 ? refundedByVersion8(withheld) : 0;
    return new Refunds(
        ofMoney + repair, withheld + repair, zeroIfNull(row.deductedAmount()), lastDeduction);
  }

  /** Returns the money-only refunds that version 8 has paid out of the replacements' value. */
  private static long refundedByVersion8(long withheld) {
    return Math.max(0, -withheld);
  }

  /** Returns how much more version 8 would refund for the units, of at most {@code refundable}. */
  private static long passedOn(long refundable, Goods goods) {
    if (goods.exchanges().isEmpty()) {
      return 0;
    }
    long asReturns =
        goods.lines().stream().mapToLong(line -> line.priceOf(line.units().takenBack())).sum();
    return Math.min(refundable, asReturns) - Math.min(refundable, goods.refundedValue());
  }
}
