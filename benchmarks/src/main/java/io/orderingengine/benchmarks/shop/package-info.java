/** The shop that every implementation serves: its seed data, its carts and its operations. */
@NullMarked
package io.orderingengine.benchmarks.shop;

import org.jspecify.annotations.NullMarked;
