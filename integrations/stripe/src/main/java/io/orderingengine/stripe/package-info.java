/**
 * Stripe integration: creates PaymentIntents, records webhook events and sends refunds. Spring Boot
 * auto-configures {@link io.orderingengine.stripe.StripePayments} and its webhook endpoint from the
 * {@code ordering-engine.stripe.*} properties. Without Spring Boot, build it yourself:
 *
 * <pre>{@code
 * StripePayments stripe =
 *     StripePayments.builder()
 *         .apiKey(apiKey)
 *         .webhookSecret(webhookSecret)
 *         .currency(Currency.getInstance("USD"))
 *         .build(engine);
 *
 * // After placing an order:
 * Optional<PaymentIntent> intent = stripe.createPaymentIntent(order.id());
 *
 * // In your webhook endpoint:
 * int httpStatus = stripe.handleWebhook(requestBody, signatureHeader);
 * }</pre>
 */
@NullMarked
package io.orderingengine.stripe;

import org.jspecify.annotations.NullMarked;
