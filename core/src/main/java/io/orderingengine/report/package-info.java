/**
 * Reports on the whole shop: daily totals, and the work that needs an operator.
 *
 * <pre>{@code
 * LocalDate day = LocalDate.of(2026, 1, 31);
 * Totals january =
 *     engine.reports().totals(day.withDayOfMonth(1), day, ZoneId.of("Asia/Seoul")).total();
 * Money revenue = january.revenue().total();
 * }</pre>
 */
@NullMarked
@CheckReturnValue
package io.orderingengine.report;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
