/**
 * The rules of an order's provider payments and their refunds, without storage. Start with {@code
 * ProviderPayment} and {@code PaymentLedger}, from which all amounts are derived. {@code
 * PaymentEventRecorder} records webhooks, {@code PendingRefundReconciler} keeps the pending refunds
 * equal to the amount owed, and {@code RefundScheduler} decides which refund is sent next. {@code
 * UnidentifiedRefundMatcher} and {@code UntypedEventMatcher} serve stored refunds without an id,
 * and stored events without a type.
 */
@NullMarked
package io.orderingengine.internal.order.ledger;

import org.jspecify.annotations.NullMarked;
