package io.orderingengine.order;

import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The coupon cannot be restored, because the order was not shipped or still has unrefunded units.
 *
 * @param orderId the order
 * @param shippedAt when the order was shipped, or null
 * @param unitsLeft the number of unrefunded units
 */
public record NotReturned(OrderId orderId, @Nullable Instant shippedAt, long unitsLeft)
    implements Rejection {
  @Override
  public String code() {
    return "NOT_RETURNED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return shippedAt == null
        ? "Order %s was not shipped; cancel the order to restore its coupon.".formatted(orderId)
        : "Order %s has unrefunded units (%d); refund them before restoring the coupon."
            .formatted(orderId, unitsLeft);
  }
}
