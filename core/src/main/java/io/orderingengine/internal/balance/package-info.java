/** Prepaid balances: top-ups, withdrawals, transfers, payouts and statements. */
@NullMarked
package io.orderingengine.internal.balance;

import org.jspecify.annotations.NullMarked;
