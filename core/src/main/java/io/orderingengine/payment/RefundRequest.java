package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.value.Money;

/**
 * One attempt to refund money through a provider. Immutable.
 *
 * @param orderId the order
 * @param paymentId the provider's id of the payment
 * @param amount the amount, never more than the payment holds
 * @param reason why it is owed
 * @param key the idempotency key for the provider, at most 36 characters. A repeated attempt has
 *     the same key and the same amount
 */
public record RefundRequest(
    OrderId orderId, String paymentId, Money amount, RepaymentReason reason, String key) {}
