package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A refund, or the cancellation of a paid order, with its lines and its tax. It never changes once
 * it was issued. Immutable.
 *
 * <p>Returned units give back their own tax, less that of an amount that the shop keeps, and of an
 * earlier reduction. A reduction has the rate of its item, and the fee has its own. A plain amount
 * is split over what the order still holds at each rate, and so is the part of a return that its
 * own rate no longer covers. A replacement has the rate of the units that it replaced. Refunds of
 * the whole price give back exactly the order's tax.
 *
 * @param id the {@linkplain Refund#id refund's id}, or the order's id for a cancellation
 * @param cancellation whether this is the order's cancellation
 * @param createdAt when the shop granted the refund, which can be before the money is sent
 * @param amount the amount granted, which is the sum of the lines
 * @param deducted the part of the amount that lowered the amount due, because the order was not
 *     paid yet
 * @param lines what the amount is for, in the sequence of their types. A refund from before schema
 *     version 11, or an imported one, has only an adjustment
 * @param tax the tax in the amount, or null if the order has no rates
 */
public record CreditNote(
    long id,
    boolean cancellation,
    Instant createdAt,
    Money amount,
    Money deducted,
    List<CreditNoteLine> lines,
    @Nullable TaxBreakdown tax) {
  /** Creates a note with an immutable copy of the lines. */
  public CreditNote {
    lines = List.copyOf(lines);
  }
}
