package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The payment summary of an order. Immutable.
 *
 * @param id the payment's id, unique among all payments
 * @param status the status
 * @param amount the order's {@linkplain Order#paymentAmount payment amount}
 * @param paidAt when the order was paid, or null
 * @param reference the provider's id of the payment, or null if the order was not paid through a
 *     provider
 */
public record Payment(
    long id,
    PaymentStatus status,
    Money amount,
    @Nullable Instant paidAt,
    @Nullable String reference) {}
