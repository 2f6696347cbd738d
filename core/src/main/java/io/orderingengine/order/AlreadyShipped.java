package io.orderingengine.order;

import io.orderingengine.value.Rejection;
import java.time.Instant;

/**
 * The order cannot be cancelled, because it was shipped in full or in part. Once it has shipped in
 * full, only the shop can replace its metadata.
 *
 * @param orderId the order
 * @param shippedAt when its first units were shipped
 */
public record AlreadyShipped(OrderId orderId, Instant shippedAt) implements Rejection {
  @Override
  public String code() {
    return "ALREADY_SHIPPED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("Order %s was shipped at %s and cannot be cancelled; refund the returned items instead."
            + " Once all of it has shipped, only the shop can replace its metadata.")
        .formatted(orderId, shippedAt);
  }
}
