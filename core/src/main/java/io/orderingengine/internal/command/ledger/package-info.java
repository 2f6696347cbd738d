/**
 * An order's provider payments and their refunds. The package has three parts:
 *
 * <ol>
 *   <li>The ledger, from which all amounts are derived. Start with {@code ProviderPayment} and
 *       {@code PaymentLedger}. {@code PaymentEventRecorder} records webhooks, {@code
 *       PendingRefundReconciler} keeps the pending refunds equal to the amount owed, and {@code
 *       RefundScheduler} decides which refund is sent next.
 *   <li>Storage: {@code LedgerEntryEncoding} defines the row format, and {@code LedgerPersistence}
 *       loads and saves the rows.
 *   <li>Matching, which is needed only for the deprecated API and old data: {@code
 *       UnidentifiedRefundMatcher} and {@code UntypedEventMatcher}.
 * </ol>
 */
@NullMarked
package io.orderingengine.internal.command.ledger;

import org.jspecify.annotations.NullMarked;
