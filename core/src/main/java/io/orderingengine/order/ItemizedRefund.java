package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;

/**
 * A refund, or the cancellation of a paid order, with what a credit note shows. Immutable.
 *
 * <pre>
 * amount = the amounts of the lines + fee + unallocated
 * </pre>
 *
 * @param id the {@linkplain Refund#id refund's id}, or the order's id for a cancellation
 * @param orderId the order
 * @param cancellation whether this is the order's cancellation
 * @param createdAt when the shop granted the refund, which can be before the money is sent
 * @param amount the amount granted, even if the customer {@linkplain Refund#alreadyReturned already
 *     had} some of it
 * @param deducted the part of the amount that lowered the amount due, because the order was not
 *     paid yet
 * @param lines the units that were refunded, in the sequence of the order's items. A refund of a
 *     plain amount has none. Neither has a refund from before schema version 11, or one that was
 *     stored without the right to write {@code refund_item}
 * @param fee what is refunded of the order's fee; in a cancellation, all that is left of it
 * @param unallocated the part that belongs to no line: a plain amount, a price reduction, or an
 *     amount that was withheld earlier and that a cancellation pays out. Negative if, after a
 *     refund of a plain amount, the lines and the fee exceed what is left to refund, or if an
 *     earlier reduction is deducted. A {@link CreditNote} names the reductions
 */
public record ItemizedRefund(
    long id,
    OrderId orderId,
    boolean cancellation,
    Instant createdAt,
    Money amount,
    Money deducted,
    List<RefundLine> lines,
    Money fee,
    Money unallocated) {

  /** Creates a refund with an immutable copy of the lines. */
  public ItemizedRefund {
    lines = List.copyOf(lines);
  }

  /** Returns the sum of the lines' charges. For tax rates, call {@link Orders#taxes}. */
  public Money charges() {
    return lines.stream().map(RefundLine::charge).reduce(Money.ZERO, Money::plus);
  }
}
