package io.orderingengine.order;

import io.orderingengine.value.Money;
import org.jspecify.annotations.Nullable;

/**
 * One part of a {@link CreditNote}. Immutable.
 *
 * @param type what the amount is for
 * @param itemId the {@linkplain OrderItem#id order item}, or null for the fee and an adjustment
 * @param name the item's {@linkplain OrderItem#name name}, or null
 * @param quantity the returned units, or 0
 * @param amount what the customer gets for this part, including tax
 * @param charge the returned units' share of their item's {@linkplain OrderItem#charge charge}
 * @param earlierReduction the returned units' share of earlier price reductions, which the amount
 *     excludes
 * @param kept what the shop has {@linkplain ReturnedItem#keep kept} of the returned units' value
 * @param tax the rate, and what the note pays at it, which is less than the amount if a plain
 *     amount was refunded before. Null if the order has no rates, and for an adjustment, which can
 *     have several
 */
public record CreditNoteLine(
    Type type,
    @Nullable Long itemId,
    @Nullable String name,
    long quantity,
    Money amount,
    Money charge,
    Money earlierReduction,
    Money kept,
    @Nullable TaxedAmount tax) {
  /** What a line's amount is for. */
  public enum Type {
    /** Units that were returned or cancelled. */
    RETURN,
    /** A lower price for units that the customer keeps. */
    REDUCTION,
    /** The order's fee, such as delivery. */
    FEE,
    /**
     * Money that belongs to no item, such as goodwill. Negative if the other lines exceed what was
     * left to refund.
     */
    ADJUSTMENT
  }
}
