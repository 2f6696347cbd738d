/**
 * Provider payments, such as card payments: a ledger of payment events for each order, and the
 * refunds that the shop owes.
 *
 * <p>Convert each webhook from the payment provider to a {@link
 * io.orderingengine.payment.PaymentEvent}, and record it with {@link
 * io.orderingengine.payment.Payments}. To send refunds, implement a {@link
 * io.orderingengine.payment.RefundHandler}.
 *
 * <pre>{@code
 * // "provider" is the application's client for the payment provider.
 * RefundHandler refunds =
 *     new RefundHandler() {
 *       public String refund(RefundRequest request) {
 *         return provider.refund(request.paymentId(), request.amount(), request.key());
 *       }
 *
 *       // The engine retries a failed request only while the provider keeps its key.
 *       public Duration keyLifetime() {
 *         return Duration.ofDays(1);
 *       }
 *     };
 * OrderingEngine engine = OrderingEngine.builder().store(store).refundHandler(refunds).build();
 *
 * // In the webhook endpoint. Duplicate and out-of-order webhooks are safe.
 * PaymentEvent payment = PaymentEvent.received("pi_1", Money.of(8_000));
 * Order order = engine.payments().record(orderId, payment).orElseThrow();
 * }</pre>
 */
@NullMarked
@CheckReturnValue
package io.orderingengine.payment;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
