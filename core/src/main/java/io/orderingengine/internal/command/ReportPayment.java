package io.orderingengine.internal.command;

import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Credits a payment to its order, whatever its amount and however late it arrives. */
public final class ReportPayment extends PaymentCommand {
  /** The kind of command, as listeners see it. */
  public static final String KIND = "report payment";

  private final long amount;

  /**
   * Creates the command.
   *
   * @param amount all that has come under the reference so far
   */
  public ReportPayment(KnownOrder order, String reference, long amount) {
    super(order, reference);
    this.amount = amount;
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  Decision<Order> decide(
      OrderRows present, @Nullable OutsidePaymentRow payment, Instant now, Ids ids) {
    long more = amount - (payment == null ? 0 : payment.received());
    if (more <= 0) {
      return nothingNew();
    }
    return payment != null && payment.isRefused()
        ? Decision.read(this, present.order().id(), refuse(more, present, payment, now, ids))
        : receive(more, present, payment, now, ids);
  }
}
