/**
 * The store SPI: the interfaces and rows that a store implements and stores. An application that
 * uses one of the provided stores needs it only to tune {@link io.orderingengine.spi.Grouping} or
 * to name a {@link io.orderingengine.spi.Table} in an import.
 */
@NullMarked
package io.orderingengine.spi;

import org.jspecify.annotations.NullMarked;
