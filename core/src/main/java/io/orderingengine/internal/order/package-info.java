/**
 * Orders and their payments: the facades, the checkout, the commands on existing orders, and the
 * jobs that expire orders and send refunds. The rules are in {@code model} and {@code ledger}.
 */
@NullMarked
package io.orderingengine.internal.order;

import org.jspecify.annotations.NullMarked;
