/**
 * Payments through a provider: a ledger for each order, and the refunds that the shop owes. Start
 * with {@link io.orderingengine.payment.Payments}.
 */
@NullMarked
@CheckReturnValue
package io.orderingengine.payment;

import io.orderingengine.check.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
