package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Item;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The model's rules for the price reductions and the fee of one refund. */
final class RefundPartRules {
  private final ReferenceModel model;
  private final Order order;

  /** The reductions that this refund has granted. */
  final Map<Item, Long> reductions = new HashMap<>();

  /** What this refund has granted of the fee. */
  long fee;

  RefundPartRules(ReferenceModel model, Order order) {
    this.model = model;
    this.order = order;
  }

  /** Grants the reductions and then the fee, and returns the first rejection, or null. */
  String grant(Call.GrantRefund c) {
    for (long option : new TreeSet<>(c.reductions().keySet())) {
      String rejection = reduce(option, c.reductions().get(option));
      if (rejection != null) {
        return rejection;
      }
    }
    long left = limited(model.remainingFee(order));
    fee = c.fee() == null ? left : c.fee();
    if (fee > left || (fee == 0 && c.items().isEmpty() && c.reductions().isEmpty())) {
      return tooLarge(null, c.fee() == null ? order.fee : fee, left);
    }
    order.refundedFee += fee;
    return null;
  }

  private String reduce(long option, long amount) {
    List<Item> items = new ArrayList<>(order.items);
    items.removeIf(item -> item.option().id != option);
    Collections.reverse(items); // the latest replacement wins a tie for the last cent
    long[] values = items.stream().mapToLong(this::reducedValue).toArray();
    long value = Arrays.stream(values).sum();
    if (amount > limited(value)) {
      return tooLarge(option, amount, limited(value));
    }
    long[] shares = CartRules.shares(values, amount, value);
    for (int i = 0; i < shares.length; i++) {
      reductions.put(items.get(i), shares[i]);
      order.reductions.merge(items.get(i).key(), shares[i], Long::sum);
    }
    return null;
  }

  /** Formats what is left of each item that has any value, and of the fee. */
  String formatRefundable() {
    List<Long> items =
        order.items.stream()
            .map(item -> limited(reducedValue(item)))
            .filter(left -> left > 0)
            .toList();
    return ResultFormat.line("refundable", items, limited(model.remainingFee(order)));
  }

  private long reducedValue(Item item) {
    return order.remainingValue(item) - order.reduction(item);
  }

  /** Limits an amount to what the whole order has left, apart from what the shop has kept. */
  private long limited(long amount) {
    return Math.min(amount, order.amount() - model.totalRefunds(order) - order.withheld);
  }

  private String tooLarge(Long option, long requested, long left) {
    return ResultFormat.rejection("REFUND_PART_TOO_LARGE", order.id, option, requested, left);
  }
}
