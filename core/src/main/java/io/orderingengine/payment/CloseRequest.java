package io.orderingengine.payment;

import io.orderingengine.order.OrderId;

/**
 * A request to a {@link PaymentCloser}. Immutable.
 *
 * @param orderId the order
 * @param paymentId the id that was passed to {@link Payments#open}
 * @param isWanted whether the order still waits for the money. If so, leave a payment that is
 *     authorized or processing to complete. Otherwise cancel it too, if the provider allows that
 */
public record CloseRequest(OrderId orderId, String paymentId, boolean isWanted) {}
