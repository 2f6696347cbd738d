package io.orderingengine.spi;

import java.util.List;
import java.util.Map;

/**
 * Some orders with their rows in other tables; see {@link StoreQueries#orderSnapshot}. Immutable.
 *
 * @param orders the orders that exist, in any order
 * @param rows the rows of each table that was read, ordered by id within each order
 * @param changed the orders whose row has changed during the read; empty if one snapshot served it
 */
public record OrderSnapshot(
    List<OrderRows> orders, Map<Table<?>, List<? extends Row>> rows, RowIds changed) {}
