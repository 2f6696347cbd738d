/**
 * Benchmarks that compare the engine's checkout with baseline implementations on several stores.
 */
@NullMarked
package io.orderingengine.benchmarks.checkout;

import org.jspecify.annotations.NullMarked;
