package io.orderingengine.spi;

import java.util.List;

/**
 * A unique key other than the row id, such as an external id or an idempotency key. Strings are
 * compared byte by byte.
 *
 * @param table the table of the row
 * @param values the values of the table's {@link Table#keyColumns()}, in their order
 */
public record UniqueKey<R>(Table<R> table, List<Object> values) {}
