/** The stores and database servers on which the benchmarks run, and the simulated network. */
@NullMarked
package io.orderingengine.benchmarks.database;

import org.jspecify.annotations.NullMarked;
