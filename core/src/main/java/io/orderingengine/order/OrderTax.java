package io.orderingengine.order;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The tax of an order and of its refunds; see {@link Orders#taxes}. Immutable.
 *
 * <p>Returned units give back their own tax, less that of an amount that the shop keeps, and of an
 * earlier reduction. A reduction has the rate of its item, and the fee has its own. A plain amount
 * is split over what the order still holds at each rate, and so is the part of a return that its
 * own rate no longer covers. A replacement has the rate of the units that it replaced. Refunds of
 * the whole price give back exactly the order's tax.
 *
 * @param order the tax of the order's price, which refunds do not change
 * @param refunds the tax of each {@link ItemizedRefund} by its id, in the sequence of {@link
 *     Orders#refunds}
 */
public record OrderTax(TaxBreakdown order, Map<Long, TaxBreakdown> refunds) {
  /** Creates an instance with an immutable copy of the refunds. */
  public OrderTax {
    refunds = Collections.unmodifiableMap(new LinkedHashMap<>(refunds));
  }
}
