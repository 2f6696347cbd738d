/** The totals and taxes of a period. */
@NullMarked
package io.orderingengine.spring.console.internal.report;

import org.jspecify.annotations.NullMarked;
