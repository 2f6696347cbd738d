/** The benchmarks of bulk work, with their shop and their baseline. */
@NullMarked
package io.orderingengine.benchmarks.chores;

import org.jspecify.annotations.NullMarked;
