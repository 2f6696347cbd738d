/** Queries and reports in a shop with a million generated orders. */
@NullMarked
package io.orderingengine.benchmarks.largeshop;

import org.jspecify.annotations.NullMarked;
