/**
 * An order's provider payments, and the refunds that are owed through them. There are three parts:
 *
 * <ol>
 *   <li>The ledger, which explains all amounts. Start with {@code ProviderPayment} and {@code
 *       PaymentLedger}. {@code ProviderEvents} records webhooks, {@code RefundQueue} keeps the
 *       pending refunds equal to the amount owed, and {@code RefundAttempts} decides what is sent.
 *   <li>Its storage: {@code EntryEncoding} has the table of the encodings, and {@code LedgerRows}
 *       loads and saves the rows.
 *   <li>Matching, which only deprecated calls and old data need: {@code UnidentifiedRefunds} and
 *       {@code UntypedMovements}.
 * </ol>
 */
@NullMarked
package io.orderingengine.internal.command.ledger;

import org.jspecify.annotations.NullMarked;
