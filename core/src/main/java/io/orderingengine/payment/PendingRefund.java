package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Money that the shop owes a payer. If the amount owed changes, another pending refund may replace
 * this one. Immutable.
 *
 * @param id unique among all pending refunds
 * @param orderId the order
 * @param paymentId the payment through which the money goes back
 * @param amount the amount
 * @param reason why it is owed
 * @param createdAt since when it is owed
 * @param status whether it is being sent
 * @param lastError why the last attempt failed, or null
 */
public record PendingRefund(
    long id,
    OrderId orderId,
    String paymentId,
    Money amount,
    RepaymentReason reason,
    Instant createdAt,
    Status status,
    @Nullable String lastError) {
  /** The states of a pending refund. */
  public enum Status {
    /** It waits for its first attempt, or for the next one after a failure. */
    WAITING,
    /** An attempt is in flight. */
    SENDING,
    /**
     * The engine has stopped trying: see {@link Payments#retryRefund} and {@link
     * Payments#recordManualRefund}.
     */
    NEEDS_OPERATOR
  }
}
