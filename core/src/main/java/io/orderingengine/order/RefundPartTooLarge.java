package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * A price reduction or a refund of the fee exceeds what is left of that item or fee.
 *
 * @param orderId the order
 * @param optionId the option of the reduction, or null for the fee
 * @param requested the requested amount, or the order's fee if the request named no amount
 * @param refundable what is left, after the units and the earlier parts of the same refund
 */
public record RefundPartTooLarge(
    OrderId orderId, @Nullable ProductOptionId optionId, Money requested, Money refundable)
    implements Rejection {
  @Override
  public String code() {
    return "REFUND_PART_TOO_LARGE";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    String part = (optionId == null ? "the fee" : "option " + optionId) + " of order " + orderId;
    return refundable.isPositive()
        ? "Only %s can still be refunded for %s, not %s.".formatted(refundable, part, requested)
        : "Nothing is left to refund for %s.".formatted(part);
  }
}
