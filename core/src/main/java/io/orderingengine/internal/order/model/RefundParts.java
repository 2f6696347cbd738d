package io.orderingengine.internal.order.model;

import io.orderingengine.order.Exchange;
import io.orderingengine.order.NewRefund;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What an order has refunded of its fee, and of the units that the customer keeps. Immutable.
 *
 * <p>The parts count as {@linkplain Refunds#ofMoney refunds without units}. When reduced units come
 * back, they count at their full value, and their share of the reduction is taken out again. The
 * formulas of {@link OrderMoney} therefore need no parts.
 *
 * @param fee the order's fee, including tax
 */
public record RefundParts(long fee, List<RefundPart> all) {
  /** Returns whether a refund names more than units. */
  public static boolean areIn(NewRefund refund) {
    return !refund.reductions().isEmpty() || !Money.ZERO.equals(refund.fee());
  }

  RefundParts plus(List<RefundPart> more) {
    return new RefundParts(fee, Stream.concat(all.stream(), more.stream()).toList());
  }

  public long refundableFee(OrderFacts order) {
    return Math.min(room(order), feeLeft());
  }

  /** Returns what is left to refund of each of the order's lines, in their sequence. */
  public long[] refundable(OrderFacts order) {
    long room = room(order);
    return LongStream.of(valuesLeft(order.goods().lines(), order.goods()))
        .map(value -> Math.min(room, value))
        .toArray();
  }

  /** Returns the part of the price that was neither refunded nor withheld. */
  static long room(OrderFacts order) {
    return order.lifecycle().isConfirmed()
        ? order.pricing().price() - order.money().refunded() - order.refunds().withheld()
        : 0;
  }

  long feeLeft() {
    return fee - RefundPart.sum(all, null);
  }

  /** Returns the value of each line's remaining units, after their reduction. */
  long[] valuesLeft(List<Line> lines, Goods goods) {
    Map<Long, Long> sums = RefundPart.sumsByLine(all);
    return lines.stream()
        .mapToLong(line -> goods.remainingValue(line) - reduction(line, goods, sums))
        .toArray();
  }

  /**
   * Returns the reduction of the remaining units. A process of schema version 12 may have taken
   * units back without deducting it.
   */
  private static long reduction(Line line, Goods goods, Map<Long, Long> sums) {
    return Math.min(sums.getOrDefault(line.id(), 0L), goods.remainingValue(line));
  }

  /** Returns the negative shares of the units that {@code after} has taken back. */
  List<RefundPart> deductions(Goods before, Goods after) {
    return deductions(
        before, line -> after.line(line.id()).units().takenBack() - line.units().takenBack());
  }

  private List<RefundPart> deductions(Goods goods, ToLongFunction<Line> units) {
    List<RefundPart> shares = new ArrayList<>();
    Map<Long, Long> sums = RefundPart.sumsByLine(all);
    for (Line line : goods.lines()) {
      long reduction = reduction(line, goods, sums);
      long share =
          reduction <= 0
              ? 0
              : Goods.share(
                  reduction,
                  goods.valueOfNext(line, units.applyAsLong(line)),
                  goods.remainingValue(line));
      if (share > 0) {
        shares.add(new RefundPart(line.id(), -share));
      }
    }
    return shares;
  }

  /** Returns the parts that move the shares of newly exchanged units to their replacements. */
  List<RefundPart> ofExchange(Goods before, Goods after) {
    List<RefundPart> moves = deductions(before, after);
    for (Exchange exchange :
        after.exchanges().subList(before.exchanges().size(), after.exchanges().size())) {
      long share = -RefundPart.sum(moves, exchange.returnedItemId());
      if (share > 0) {
        moves.add(new RefundPart(exchange.replacementItemId(), share));
      }
    }
    return moves;
  }

  /** Returns the parts of a cancellation, which are not stored. */
  List<RefundPart> ofCancellation(Goods goods) {
    List<RefundPart> parts = deductions(goods, line -> line.units().remaining());
    parts.add(new RefundPart(null, feeLeft()));
    return parts;
  }
}
