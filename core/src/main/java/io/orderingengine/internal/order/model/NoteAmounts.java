package io.orderingengine.internal.order.model;

import java.util.List;

/**
 * A refund or a cancellation, with what it takes back.
 *
 * @param id the refund's id, or the order's id for a cancellation
 * @param amount what is granted, which can differ from the sum of the lines and the fee
 * @param deducted the part of the amount that lowered the amount due of an unpaid order
 */
public record NoteAmounts(long id, long amount, long deducted, List<ReturnedLine> lines, long fee) {
  /** Returns the note of a cancellation, which takes back all that refunds have left. */
  public static NoteAmounts ofCancellation(OrderFacts order, long fee) {
    long amount = order.pricing().price() - order.money().refunded();
    return new NoteAmounts(order.id().value(), amount, 0, ValueSplit.remaining(order.goods()), fee);
  }

  /** Returns the sum of the lines and the fee. */
  public long itemized() {
    return lines.stream().mapToLong(ReturnedLine::amount).sum() + fee;
  }

  public long charges() {
    return lines.stream().mapToLong(ReturnedLine::charge).sum();
  }
}
