package io.orderingengine.internal.order.model;

import io.orderingengine.order.CreditNote;
import io.orderingengine.order.TaxBreakdown;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The tax of an order and of its credit notes, by the rules of {@link CreditNote}. Immutable.
 *
 * @param order the tax of the order's price, which refunds do not change
 * @param refunds the tax of each credit note by its id, oldest first. A note's lines end with its
 *     reductions
 */
public record OrderTax(TaxBreakdown order, Map<Long, TaxBreakdown> refunds) {
  /** Creates an instance with an immutable copy of the refunds. */
  public OrderTax {
    refunds = Collections.unmodifiableMap(new LinkedHashMap<>(refunds));
  }
}
