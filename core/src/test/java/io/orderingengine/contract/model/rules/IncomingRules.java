package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Option;
import io.orderingengine.contract.model.rules.ModelState.Order;

/** The model's rules for incoming units. They hand out the shelf to the oldest order first. */
record IncomingRules(ReferenceModel model) {
  /** Adds units to the stock, or to the shortage, and returns the change of the stock. */
  long add(Option option, long units, Long order) {
    long net = option.stock - option.shortage + units;
    long added = Math.max(0, net) - option.stock;
    option.shortage = Math.max(0, -net);
    model.move(option, added);
    write(option, units, order);
    write(option, added - units, null);
    return added;
  }

  /** Lets units on the shelf replace incoming ones, and returns how many have. */
  long receive(Option option, long units) {
    long arrived = option.incoming == null ? 0 : Math.max(0, Math.min(units, option.incoming));
    if (arrived > 0) {
      option.incoming -= arrived;
      write(option, -arrived, null);
      write(option, arrived, null);
    }
    return arrived;
  }

  private void write(Option option, long units, Long order) {
    if (units != 0) {
      model.write("adjustment", option.id, units, order, model.now);
    }
  }

  /** Writes off unshipped units: first a shortage, then the order's share of the shelf. */
  void discard(Option option, long units, long ready) {
    long missing = Math.min(units, option.shortage);
    option.shortage -= missing;
    receive(option, units - missing - ready);
  }

  /** Returns the order's unshipped units of an option that the shelf holds. */
  long ready(Order order, Option option) {
    return share(onHand(option), order, option);
  }

  private long share(long supply, Order order, Option option) {
    long left = supply;
    for (Order older : model.rows.orders.values()) {
      left -= older.id < order.id ? unshipped(older, option) : 0;
    }
    return Math.max(0, Math.min(left, unshipped(order, option)));
  }

  private long missing(Order order, Option option) {
    long supply = onHand(option) + (option.incoming == null ? 0 : option.incoming);
    return unshipped(order, option) - share(supply, order, option);
  }

  /** The generator accepts no order unpaid, and refunds only units. */
  private boolean isReady(Order order) {
    return order.is("PAID")
        && order.holds.isEmpty()
        && order.items.stream().anyMatch(item -> unshipped(order, item.option()) > 0)
        && order.items.stream()
            .allMatch(item -> ready(order, item.option()) == unshipped(order, item.option()));
  }

  long onHand(Option option) {
    long reserved = model.rows.orders.values().stream().mapToLong(o -> unshipped(o, option)).sum();
    return option.stock
        - option.shortage
        + reserved
        - (option.incoming == null ? 0 : option.incoming);
  }

  static long unshipped(Order order, Option option) {
    return order.is("CANCELLED") || order.shippedAt != null
        ? 0
        : order.items.stream()
            .filter(item -> item.option() == option)
            .mapToLong(item -> item.quantity() - order.returned(item).refunded())
            .sum();
  }

  String find(Call.FindWaiting c) {
    Order order = model.rows.orders.get(c.order());
    Option option = model.rows.options.get(c.option());
    boolean exists = order != null && option != null;
    return ResultFormat.line(
        "waiting",
        exists ? unshipped(order, option) - ready(order, option) : 0,
        exists ? missing(order, option) : 0,
        order != null && isReady(order),
        option == null ? null : onHand(option));
  }
}
