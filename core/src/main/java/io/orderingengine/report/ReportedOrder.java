package io.orderingengine.report;

import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderDetails;

/**
 * An order's details and its part of the reports, as of one moment; see {@link Reports#orders}.
 * Immutable.
 *
 * @param details the order with its lines, metadata, tax and credit notes
 * @param account what it has earned, and what is still due
 */
public record ReportedOrder(OrderDetails details, OrderAccount account) {}
