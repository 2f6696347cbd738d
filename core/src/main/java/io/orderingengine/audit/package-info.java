/**
 * The results of {@link io.orderingengine.OrderingEngine#audit()}, which checks that the stored
 * balances, stock, coupons and orders are consistent.
 *
 * <pre>{@code
 * AuditReport report = engine.audit();
 * if (!report.isClean()) {
 *   report.drifts().forEach(System.err::println);
 * }
 * }</pre>
 */
@NullMarked
package io.orderingengine.audit;

import org.jspecify.annotations.NullMarked;
