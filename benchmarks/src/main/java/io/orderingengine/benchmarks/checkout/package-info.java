/** The JMH benchmarks, and the verification of the rows that they store. */
@NullMarked
package io.orderingengine.benchmarks.checkout;

import org.jspecify.annotations.NullMarked;
