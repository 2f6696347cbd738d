/** The refund forms, credit notes and pending provider refunds. */
@NullMarked
package io.orderingengine.spring.console.internal.refund;

import org.jspecify.annotations.NullMarked;
