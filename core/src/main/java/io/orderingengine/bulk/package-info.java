/**
 * The commands of a {@linkplain io.orderingengine.OrderingEngine#inBulk bulk job}, such as loading
 * a catalog or importing a bank statement.
 *
 * <pre>{@code
 * engine.inBulk(
 *     lines,
 *     (bulk, line) -> bulk.changePriceBySku(line.sku(), line.price()),
 *     (line, outcome) -> outcome.rejection().ifPresent(reason -> report(line, reason)));
 * }</pre>
 */
@CheckReturnValue
@NullMarked
package io.orderingengine.bulk;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
