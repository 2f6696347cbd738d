package io.orderingengine.spi;

import java.util.List;

/**
 * A unique key other than the row id, such as an external id or an idempotency key. Strings are
 * compared byte by byte.
 *
 * @param table the table of the row
 * @param values one value for each of the {@link Table#keyColumns()}, in the same order
 */
public record UniqueKey<R>(Table<R> table, List<Object> values) {}
