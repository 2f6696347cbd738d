package io.orderingengine.internal.order.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A refund or a cancellation, with what it takes back.
 *
 * @param id the refund's id, or the order's id for a cancellation
 * @param amount what is granted, which can differ from the sum of the lines and the fee
 * @param deducted the part of the amount that lowered the amount due of an unpaid order
 */
public record NoteAmounts(
    long id, long amount, long deducted, List<ReturnedLine> lines, List<RefundPart> parts) {
  /** Returns the note of a cancellation, which takes back all that refunds have left. */
  public static NoteAmounts ofCancellation(OrderFacts order, RefundParts earlier) {
    long amount = order.pricing().price() - order.money().refunded();
    return new NoteAmounts(
        order.id().value(),
        amount,
        0,
        ValueSplit.remaining(order.goods()),
        earlier.ofCancellation(order.goods()));
  }

  public long fee() {
    return RefundPart.sum(parts, null);
  }

  /** Returns the reductions that this note grants, by line id. */
  public Map<Long, Long> reductions() {
    Map<Long, Long> byLine = new LinkedHashMap<>();
    parts.stream()
        .filter(part -> part.lineId() != null && part.amount() > 0)
        .forEach(part -> byLine.put(part.lineId(), part.amount()));
    return byLine;
  }

  /**
   * Returns the shares of earlier reductions that this note deducts from returned units, by line
   * id.
   */
  public Map<Long, Long> earlierReductions() {
    Map<Long, Long> shares =
        RefundPart.sumsByLine(parts.stream().filter(part -> part.amount() < 0).toList());
    shares.replaceAll((line, share) -> -share);
    return shares;
  }

  /** Returns the sum of the lines, without the fee and without any reductions. */
  public long ofLines() {
    return lines.stream().mapToLong(ReturnedLine::amount).sum();
  }

  public long charges() {
    return lines.stream().mapToLong(ReturnedLine::charge).sum();
  }
}
