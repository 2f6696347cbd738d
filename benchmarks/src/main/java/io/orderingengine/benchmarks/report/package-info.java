/** The commands that run the implementations in turns, and compare JMH's results. */
@NullMarked
package io.orderingengine.benchmarks.report;

import org.jspecify.annotations.NullMarked;
