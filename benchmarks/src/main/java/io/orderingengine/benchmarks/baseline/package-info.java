/** Hand-written implementations of the shop, with which the engine is compared. */
@NullMarked
package io.orderingengine.benchmarks.baseline;

import org.jspecify.annotations.NullMarked;
