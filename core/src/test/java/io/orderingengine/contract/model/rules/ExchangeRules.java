package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Item;
import io.orderingengine.contract.model.rules.ModelState.Option;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.contract.model.rules.ModelState.ReturnedCount;
import java.util.ArrayList;
import java.util.List;

/** The model's rules for exchanges, and for orders that have several items of one option. */
final class ExchangeRules {
  private final ReferenceModel model;
  private final UnpaidOrderRules states;

  ExchangeRules(ReferenceModel model, UnpaidOrderRules states) {
    this.model = model;
    this.states = states;
  }

  /** Units that were taken from one item, and their share of its reduction. */
  record Part(Item item, long units, long value, long reduction) {}

  String exchange(Call.Exchange c) {
    return c.item().kept() != 0
        ? ResultFormat.INVALID_ARGUMENT
        : model.onOrder("exchange", null, c.order(), c.key(), c, order -> exchange(order, c));
  }

  private String exchange(Order order, Call.Exchange c) {
    String state = states.state(order);
    if (!(state.contains("SHIP") || state.equals("ON_HOLD")) || order.isReturned()) {
      return ResultFormat.rejection("NOT_EXCHANGEABLE", order.id, state);
    }
    long units = c.item().quantity();
    String rejection = checkReturn(order, c.item().option(), units);
    rejection = rejection != null ? rejection : checkReplacement(c);
    if (rejection != null) {
      return rejection;
    }
    Option option = model.rows.options.get(c.replacement());
    List<Item> items = new ArrayList<>(order.items);
    for (Part part : take(model, order, c.item())) {
      order.reductions.put((long) -items.size(), part.reduction());
      items.add(
          new Item(
              option,
              option.counter,
              option.itemName(),
              0,
              part.units(),
              0,
              0,
              -items.size(),
              part.value(),
              model.now));
      order.exchanged += part.value();
      if (order.tax != null) {
        order.tax.replace(part.item());
      }
      model.restock(order, part.item().option(), c.item().restocked() ? part.units() : 0);
    }
    order.items = items;

    model.move(option, -units);
    order.touch(model);
    order.shippedAt = null;
    model.writeEvent("ORDER_EXCHANGED", order, units);
    return ResultFormat.line("order", order.id);
  }

  /**
   * Returns why the replacement is unavailable, or null. The generated exchanges have no purchase
   * limit, or a shared limit, which is not checked.
   */
  private String checkReplacement(Call.Exchange c) {
    long units = c.item().quantity();
    if (c.replacement() != c.item().option()) {
      return CartRules.checkLine(model, c.replacement(), units);
    }
    Option own = model.rows.options.get(c.replacement());
    return model.hasStock(own, c.item().restocked() ? 0 : units)
        ? null
        : ResultFormat.rejection("OUT_OF_STOCK", own.id, units, own.stock);
  }

  static long left(Order order, Item item) {
    return item.quantity() - order.returned(item).refunded();
  }

  private static long left(Order order, List<Item> items, long option) {
    return items.stream()
        .filter(item -> item.option().id == option)
        .mapToLong(item -> left(order, item))
        .sum();
  }

  /** Returns why units cannot come back, or null. */
  static String checkReturn(Order order, long option, long units) {
    long left = left(order, order.items, option);
    long shipped = left(order, order.items.subList(0, order.shippedItems), option);
    if (units > left) {
      return ResultFormat.rejection("TOO_MANY_RETURNED", order.id, option, units, left);
    }
    return shipped > 0 && shipped < left && units < left
        ? ResultFormat.rejection("AMBIGUOUS_RETURN", order.id, option, shipped, left - shipped)
        : null;
  }

  /** Counts units as returned, the latest replacement first. */
  static List<Part> take(ReferenceModel model, Order order, Call.Returned line) {
    List<Part> parts = new ArrayList<>();
    long wanted = line.quantity();
    for (int i = order.items.size() - 1; wanted > 0; i--) {
      Item item = order.items.get(i);
      long units = Math.min(wanted, left(order, item));
      if (units > 0 && item.option().id == line.option()) {
        long before = order.remainingValue(item);
        order.returned.merge(
            item.key(),
            new ReturnedCount(units, line.restocked() ? units : 0),
            ReturnedCount::plus);
        long value = before - order.remainingValue(item);
        long share = model.reductionShare(order.reduction(item), value, before);
        order.reductions.merge(item.key(), -share, Long::sum);
        parts.add(new Part(item, units, value, share));
        wanted -= units;
      }
    }
    return parts;
  }

  /** Returns the value of the replacements that have not come back, as far as it is refundable. */
  static long valueOfReplacements(Order order) {
    long value =
        order.items.stream()
            .filter(item -> item.value() > 0)
            .mapToLong(
                item ->
                    item.value() - item.returned(order.returned(item).refunded()).longValueExact())
            .sum();
    return Math.max(
        0,
        Math.min(
            value,
            order.amount() - order.worthOfReturned().longValueExact() - order.otherRefunds()));
  }

  /** Returns whether any unit came back without a replacement. */
  static boolean hasReturns(Order order) {
    return order.items.stream()
            .mapToLong(
                item -> order.returned(item).refunded() - (item.key() < 0 ? item.quantity() : 0))
            .sum()
        > 0;
  }

  /** Returns whether a partly shipped order has lost its last unshipped replacement. */
  static boolean isCompleted(Order order) {
    return order.shippedItems > 0
        && order.shippedAt == null
        && order.items.stream().skip(order.shippedItems).allMatch(item -> left(order, item) == 0);
  }
}
