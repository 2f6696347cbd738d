package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.value.Money;

/**
 * A request to a {@link RefundHandler} to send one refund to the provider. Immutable.
 *
 * @param orderId the order
 * @param paymentId the provider's id of the payment
 * @param amount the amount to refund; at most the amount received for the payment, minus earlier
 *     refunds and chargebacks
 * @param reason why the refund is owed
 * @param key the idempotency key for the provider, at most 36 characters. A retry of this request
 *     has the same key and the same amount
 */
public record RefundRequest(
    OrderId orderId, String paymentId, Money amount, RepaymentReason reason, String key) {}
