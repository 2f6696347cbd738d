package io.orderingengine.internal.order.model;

/**
 * How money from providers goes back to the customer.
 *
 * @param isTracked whether the engine sends the refunds; otherwise they count as sent at once
 * @param asCredit whether a refund or a cancellation credits that money to the balance instead
 */
public record RefundRoute(boolean isTracked, boolean asCredit) {}
