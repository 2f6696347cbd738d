package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.time.LocalDate;
import java.util.Map;
import java.util.TreeMap;

/** The model's rules for collecting and writing off an amount due, and for the related reports. */
record DebtRules(ReferenceModel model, OrderRules orders, PaymentRules payments) {
  String apply(Call.OnDebt call) {
    if (call instanceof Call.Collect c) {
      return c.amount() != null && c.amount() < 1
          ? ResultFormat.INVALID_ARGUMENT
          : model.onOrder("collect", null, c.order(), c.key(), c, order -> collect(order, c));
    }
    return model.onOrder(
        "debt",
        null,
        call.order(),
        null,
        call,
        call instanceof Call.WriteOff ? this::writeOff : this::find);
  }

  private String collect(Order order, Call.Collect c) {
    long due = payments.due(order);
    long amount = c.amount() == null ? due : c.amount();
    if (due == 0 || amount > due) {
      return ResultFormat.rejection("NOT_COLLECTABLE", order.id, due);
    }
    long ofPrice = order.is("PLACED") ? Math.min(amount, payments.entitled(order)) : 0;
    return orders.take(order, ofPrice, Math.min(amount, collectable(order)) - ofPrice);
  }

  /** Returns the amount due, without what stops being due when an unpaid order becomes paid. */
  private long collectable(Order order) {
    long due = payments.due(order);
    long price = payments.entitled(order);
    return order.is("PLACED") && due > price
        ? price + Math.min(due - price, payments.debts(order) - PaymentRules.corrected(order))
        : due;
  }

  private String writeOff(Order order) {
    long due = payments.due(order);
    if (due > 0 && isWrittenOff(order)) {
      return ResultFormat.line("order", order.id);
    }
    if (due == 0 || unitsToShip(order) > 0) {
      return ResultFormat.rejection(
          "WRITE_OFF_REFUSED", order.id, due == 0 ? 0 : unitsToShip(order));
    }
    order.writeOffLimit = due;
    order.lastDue = due;
    order.reversalsAtWriteOff = reversals(order);
    order.touch(model);
    return ResultFormat.line("order", order.id);
  }

  /** Ends the write-off of each paid or cancelled order whose amount due has risen. */
  void endWriteOffs() {
    for (Order order : model.rows.orders.values()) {
      if (order.writeOffLimit > 0) {
        long due = payments.due(order);
        if (!order.is("PLACED") && due > order.lastDue) {
          order.writeOffLimit = 0;
        }
        order.lastDue = due;
      }
    }
  }

  /** Returns whether an order keeps its user from being erased. */
  boolean isOpen(Order order) {
    return unitsToShip(order) > 0 || (payments.due(order) > 0 && !isWrittenOff(order));
  }

  static long unitsToShip(Order order) {
    return order.is("CANCELLED")
        ? 0
        : order.items.stream()
            .skip(order.shippedItems)
            .mapToLong(item -> ExchangeRules.left(order, item))
            .sum();
  }

  private static long reversals(Order order) {
    return order.payments.stream().mapToLong(ModelPayment::reversals).sum();
  }

  private boolean isWrittenOff(Order order) {
    boolean isReversedAgain = !order.is("PLACED") && reversals(order) > order.reversalsAtWriteOff;
    return order.writeOffLimit > 0
        && payments.due(order) <= order.writeOffLimit
        && !isReversedAgain;
  }

  private String find(Order order) {
    long due = payments.due(order);
    boolean isPursued = due > 0 && !isWrittenOff(order);
    Map<LocalDate, Long> days = new TreeMap<>();
    for (Order each : model.rows.orders.values()) {
      each.waivers.forEach((day, amount) -> days.merge(day, amount, Long::sum));
    }
    return ResultFormat.line(
        "debt",
        due,
        isPursued ? 0 : due,
        isPursued && !order.is("PLACED"),
        isPursued
            && order.is("PLACED")
            && (order.firstShippedAt != null || unitsToShip(order) == 0),
        order.waivers.values().stream().mapToLong(Long::longValue).sum(),
        days);
  }
}
