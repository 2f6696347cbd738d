/**
 * The service provider interface (SPI) for stores: the interfaces that a store implements and the
 * rows that it persists. To write a store, start with {@link io.orderingengine.spi.OrderingStore}.
 *
 * <p>The engine uses optimistic concurrency control. A <em>guard</em> is a condition that a store
 * checks when it commits an update. For example, an order's status must not have changed since it
 * was read, and stock must not become negative. If a guard fails, the store writes nothing, and the
 * engine reads the rows again and re-evaluates the command. {@link
 * io.orderingengine.spi.Column.Kind} defines the guard of each column.
 *
 * <p>Applications that use a built-in store need this package only to specify a {@link
 * io.orderingengine.spi.Table} in a data import, or to tune group commit with {@link
 * io.orderingengine.spi.Grouping}:
 *
 * <pre>{@code
 * // Four commit threads, and at most 500 rows per group.
 * OrderingEngine engine =
 *     OrderingEngine.builder().store(store).grouping(Grouping.of(4, 500)).build();
 * }</pre>
 */
@NullMarked
package io.orderingengine.spi;

import org.jspecify.annotations.NullMarked;
