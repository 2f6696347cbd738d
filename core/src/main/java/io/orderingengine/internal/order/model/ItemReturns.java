package io.orderingengine.internal.order.model;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.AmbiguousReturn;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ReturnedItem.Origin;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.value.Rejection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The units that a refund or an exchange takes back. Immutable. */
public final class ItemReturns {
  private final List<ReturnedItem> items;

  /**
   * The groups that name an origin come first, so that the other groups take the remaining units.
   */
  private final List<Group> groups;

  /**
   * The units of one option from one origin.
   *
   * @param origin where the units are, or null if the order must leave only one possibility
   * @param toStock how many of the units go back on sale
   */
  public record Group(long optionId, @Nullable Origin origin, long units, long toStock) {
    private boolean includes(Origin place) {
      return origin == null || origin == place;
    }

    private Group plus(Group other) {
      return new Group(optionId, origin, units + other.units, toStock + other.toStock);
    }
  }

  public ItemReturns(List<ReturnedItem> items) {
    this.items = items;
    Map<Group, Group> merged = new LinkedHashMap<>();
    for (ReturnedItem item : items) {
      long option = item.optionId().value();
      var group =
          new Group(option, item.origin(), item.quantity(), item.restocked() ? item.quantity() : 0);
      merged.merge(new Group(option, item.origin(), 0, 0), group, Group::plus);
    }
    groups =
        merged.values().stream()
            .sorted(Comparator.comparing(group -> group.origin == null))
            .toList();
  }

  public List<Group> groups() {
    return groups;
  }

  /** Returns a rejection if the order lacks the units, or if it is unclear which ones are meant. */
  @Nullable Rejection check(OrderFacts order) {
    for (Group group : groups) {
      long withCustomer = available(order.goods(), group, Origin.FROM_CUSTOMER);
      long toShip = available(order.goods(), group, Origin.NEVER_SHIPPED);
      ProductOptionId option = ProductOptionId.of(group.optionId);
      if (group.units > withCustomer + toShip) {
        return new TooManyReturned(order.id(), option, group.units, withCustomer + toShip);
      }
      boolean areAllAlike =
          group.units == withCustomer + toShip
              && (group.toStock == 0 || group.toStock == group.units);
      if (withCustomer > 0 && toShip > 0 && !areAllAlike) {
        return new AmbiguousReturn(order.id(), option, withCustomer, toShip);
      }
    }
    return null;
  }

  /**
   * Returns how many units with this origin a group can take, without those that other groups have
   * named.
   */
  private long available(Goods goods, Group group, Origin place) {
    if (!group.includes(place)) {
      return 0;
    }
    long named =
        groups.stream()
            .filter(
                other ->
                    group.origin == null
                        && other.optionId == group.optionId
                        && other.origin == place)
            .mapToLong(Group::units)
            .sum();
    return goods.linesOf(group.optionId).stream().mapToLong(line -> line.units().at(place)).sum()
        - named;
  }

  /** Returns the goods without the units, which must have passed {@link #check}. */
  Goods takeBack(Goods goods, Effects effects) {
    Goods result = goods;
    for (Group group : groups) {
      long rest = group.units;
      long restToStock = group.toStock;
      for (Origin place : Origin.values()) {
        for (Line line : result.linesOf(group.optionId)) {
          long units = group.includes(place) ? Math.min(rest, line.units().at(place)) : 0;
          if (units > 0) {
            long toStock = Math.min(restToStock, units);
            rest -= units;
            restToStock -= toStock;
            result = result.with(takeBack(line, units, toStock, place, effects));
          }
        }
      }
    }
    return result;
  }

  private static Line takeBack(Line line, long units, long toStock, Origin place, Effects effects) {
    if (place == Origin.FROM_CUSTOMER) {
      effects.add(new Effects.Restock(line.optionId(), toStock, toStock));
    } else {
      effects.add(new Effects.Lose(line.optionId(), units - toStock));
      effects.add(new Effects.Restock(line.optionId(), toStock, 0));
    }
    effects.add(new Effects.ReverseSale(line.id(), units));
    return line.with(line.units().takingBack(units, toStock, place));
  }

  /**
   * Returns what the shop keeps, by line id: for each returned item, at most the value of its own
   * units.
   *
   * @param deductions the reductions that lower the value
   * @param most the limit of the sum
   */
  Map<Long, Long> withheld(Goods before, Goods after, List<RefundPart> deductions, long most) {
    Map<Long, Long> kept = new HashMap<>();
    Goods counted = before;
    long left = most;
    for (ReturnedItem item :
        items.stream().sorted(Comparator.comparing(each -> each.origin() == null)).toList()) {
      Goods next = counting(item, counted, after);
      long wanted = item.kept().amount();
      for (Line line : counted.linesOf(item.optionId().value())) {
        ToLongFunction<Goods> returned =
            goods ->
                goods.refundedValue(goods.line(line.id()))
                    - before.refundedValue(before.line(line.id()));
        long deducted = -RefundPart.sum(deductions, line.id());
        long all = returned.applyAsLong(after);
        long value =
            reduced(returned.applyAsLong(next), all, deducted)
                - reduced(returned.applyAsLong(counted), all, deducted);
        long amount = Math.min(value, Math.min(wanted, left));
        kept.merge(line.id(), amount, Long::sum);
        wanted -= amount;
        left -= amount;
      }
      counted = next;
    }
    return kept;
  }

  /** Returns a part of a line's returned value, less its share of the deducted reduction. */
  private static long reduced(long part, long all, long deducted) {
    return deducted == 0 ? part : part - Goods.share(deducted, part, all);
  }

  /** Returns the goods without one item's units, chosen among those that {@code after} lacks. */
  private static Goods counting(ReturnedItem item, Goods goods, Goods after) {
    Goods result = goods;
    long rest = item.quantity();
    for (Line line : goods.linesOf(item.optionId().value())) {
      Units units = line.units();
      for (Origin place : item.origin() == null ? Origin.values() : new Origin[] {item.origin()}) {
        long taken = Math.min(rest, units.at(place) - after.line(line.id()).units().at(place));
        units = units.takingBack(taken, 0, place);
        rest -= taken;
      }
      result = result.with(line.with(units));
    }
    return result;
  }
}
