/** The benchmark of the catalog's queries, with its seed data and its JDBC baseline. */
@NullMarked
package io.orderingengine.benchmarks.catalog;

import org.jspecify.annotations.NullMarked;
