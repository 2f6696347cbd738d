/**
 * Adds up the shop's reports from replayed orders and balance entries. Start with {@code
 * TotalsQuery}.
 */
@NullMarked
package io.orderingengine.internal.report;

import org.jspecify.annotations.NullMarked;
