/** The best-seller ranking. Sales are recorded with each commit and summed on request. */
@NullMarked
package io.orderingengine.internal.sales;

import org.jspecify.annotations.NullMarked;
