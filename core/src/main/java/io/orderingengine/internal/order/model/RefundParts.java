package io.orderingengine.internal.order.model;

import io.orderingengine.order.Exchange;
import io.orderingengine.order.NewRefund;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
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

  public long refundable(Line line, OrderFacts order) {
    return Math.min(room(order), valueLeft(line, order.goods()));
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

  long valueLeft(Line line, Goods goods) {
    return goods.remainingValue(line) - reduction(line, goods);
  }

  /**
   * Returns the reduction of the remaining units. A process of schema version 12 may have taken
   * units back without deducting it.
   */
  private long reduction(Line line, Goods goods) {
    return Math.min(RefundPart.sum(all, line.id()), goods.remainingValue(line));
  }

  /** Returns the negative shares of the units that {@code after} has taken back. */
  List<RefundPart> deductions(Goods before, Goods after) {
    return deductions(
        before, line -> after.line(line.id()).units().takenBack() - line.units().takenBack());
  }

  private List<RefundPart> deductions(Goods goods, ToLongFunction<Line> units) {
    List<RefundPart> shares = new ArrayList<>();
    for (Line line : goods.lines()) {
      long reduction = reduction(line, goods);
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
