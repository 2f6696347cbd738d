package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.Refunds;
import io.orderingengine.internal.order.model.Refunds.Deduction;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.OrderRows;
import java.util.List;

/**
 * Stores in the payment's status whether an order whose whole price was deducted was waived or
 * refunded. The order has no column for that.
 */
public final class PaymentStatusEncoding {
  private PaymentStatusEncoding() {}

  /** Returns {@link Refunds#lastDeduction}. It matters only once nothing is left to pay. */
  static Deduction lastDeduction(OrderRows rows) {
    return switch (rows.payment().status()) {
      case PENDING -> Deduction.ofRefund(rows.order().shippedAt());
      case REFUNDED -> Deduction.REFUND;
      default -> Deduction.WAIVER;
    };
  }

  /**
   * Returns the status that an order's payment must have. Rows from schema version 8 can have the
   * status of an exchanged order as if its units were returned, which is also accepted.
   */
  public static PaymentStatus expected(OrderRows rows, List<Exchange> exchanges) {
    PaymentStatus ofVersion8 = OrderDecoder.decode(rows, List.of()).paymentStatus();
    return rows.payment().status() == ofVersion8
        ? ofVersion8
        : OrderDecoder.decode(rows, exchanges).paymentStatus();
  }
}
