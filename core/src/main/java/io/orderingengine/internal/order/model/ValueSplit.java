package io.orderingengine.internal.order.model;

import io.orderingengine.order.Exchange;
import io.orderingengine.support.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Splits the value of refunded units into their price, discount share and charge. Single-use; not
 * thread-safe.
 *
 * <p>A replacement belongs to the ordered line at the start of its chain of exchanges. Each part is
 * a difference between two running totals of that line, so all refunds add up to the line exactly.
 * An exchange stores only its value, and not how that value was rounded. The larger of the discount
 * and the charge therefore takes what the other parts leave of the value.
 */
public final class ValueSplit {
  private final Goods goods;

  /** What was refunded so far, by the id of the ordered line. */
  private final Map<Long, Refunded> refunded = new HashMap<>();

  private record Refunded(long units, long value) {
    static final Refunded NOTHING = new Refunded(0, 0);

    Refunded plus(Refunded more) {
      return new Refunded(units + more.units, value + more.value);
    }

    long discountShare(Line ordered) {
      Line.Price price = ordered.price();
      long all = ordered.units().ordered();
      return price.discountShare() > price.charge()
          ? price.perUnit() * units + Goods.share(price.charge(), units, all) - value
          : Goods.share(price.discountShare(), units, all);
    }
  }

  private ValueSplit(Goods goods) {
    this.goods = goods;
  }

  /**
   * Returns the lines of a refund that has changed the goods from {@code before} to {@code after}.
   */
  static List<ReturnedLine> between(Goods before, Goods after, Map<Long, Long> withheld) {
    var split = new ValueSplit(before);
    split.addEarlierRefunds();
    return split.next(
        line -> after.line(line.id()).units().takenBack() - line.units().takenBack(), withheld);
  }

  /** Returns the lines that a cancellation refunds. */
  public static List<ReturnedLine> remaining(Goods goods) {
    var split = new ValueSplit(goods);
    split.addEarlierRefunds();
    return split.next(line -> line.units().remaining(), Map.of());
  }

  /** Returns all refunded units as if one refund had taken them, and had withheld nothing. */
  public static List<ReturnedLine> refunded(Goods goods) {
    return new ValueSplit(goods).addEarlierRefunds();
  }

  @CanIgnoreReturnValue
  private List<ReturnedLine> addEarlierRefunds() {
    List<ReturnedLine> lines = new ArrayList<>();
    for (Line line : goods.lines()) {
      long units = line.units().takenBack();
      for (Exchange exchange : goods.exchanges()) {
        units -= exchange.returnedItemId() == line.id() ? exchange.quantity() : 0;
      }
      if (units > 0) {
        lines.add(add(line, new Refunded(units, goods.refundedValue(line)), 0));
      }
    }
    return lines;
  }

  private List<ReturnedLine> next(ToLongFunction<Line> unitsOf, Map<Long, Long> withheld) {
    List<ReturnedLine> lines = new ArrayList<>();
    for (Line line : goods.lines()) {
      long units = unitsOf.applyAsLong(line);
      if (units > 0) {
        var more = new Refunded(units, goods.valueOfNext(line, units));
        lines.add(add(line, more, withheld.getOrDefault(line.id(), 0L)));
      }
    }
    return lines;
  }

  private ReturnedLine add(Line line, Refunded more, long withheld) {
    Line ordered = goods.orderedLineOf(line);
    Refunded before = refunded.getOrDefault(ordered.id(), Refunded.NOTHING);
    Refunded after = before.plus(more);
    refunded.put(ordered.id(), after);
    long price = ordered.price().perUnit() * more.units;
    long discount = after.discountShare(ordered) - before.discountShare(ordered);
    return new ReturnedLine(
        line.id(), more.units, price, discount, more.value - price + discount, withheld);
  }
}
