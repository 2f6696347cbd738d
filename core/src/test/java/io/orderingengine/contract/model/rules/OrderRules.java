package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Item;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** The model's rules for paying, shipping, cancelling and expiring existing orders. */
public final class OrderRules {
  private final ReferenceModel model;
  private final RefundRules refunds;
  private final PaymentRules payments;

  OrderRules(ReferenceModel model, RefundRules refunds, PaymentRules payments) {
    this.model = model;
    this.refunds = refunds;
    this.payments = payments;
  }

  /**
   * Pays a whole order from the balance. Any partial provider payment is then owed back to the
   * customer.
   */
  String pay(Order order) {
    return payments.isReversed(order) || order.isOpen(model)
        ? pay(order, Long.MAX_VALUE)
        : ResultFormat.rejection("NOT_PAYABLE", order.id, order.status);
  }

  /** Sets how much of an order's price is paid from the balance. Replaces any earlier amount. */
  String pay(Order order, long part) {
    long due = payments.due(order);
    if (payments.isReversed(order)) {
      return part < due
          ? ResultFormat.rejection("WRONG_PAYMENT_AMOUNT", order.id, due, part)
          : take(order, 0, due);
    }
    long before = order.amount() - order.providerPart();
    if (order.is("PAID") && part >= before) {
      return ResultFormat.line("order", order.id);
    }
    if (!order.isOpen(model)) {
      return ResultFormat.rejection("NOT_PAYABLE", order.id, order.status);
    }
    if (model.isAccepted(order) && part < before) {
      return ResultFormat.rejection("ALREADY_ACCEPTED", order.id, before);
    }
    long more = Math.min(part - before, Math.min(due, payments.entitled(order)));
    return more == 0 ? ResultFormat.line("order", order.id) : take(order, more, 0);
  }

  /**
   * Pays an additional amount from the balance.
   *
   * @param ofPrice the part for an unpaid order's price; a negative part is refunded instead
   * @param ofDebt the part for a chargeback or a double refund
   */
  String take(Order order, long ofPrice, long ofDebt) {
    long more = ofPrice + ofDebt;
    if (order.user.balance < more) {
      return ResultFormat.rejection(
          "INSUFFICIENT_BALANCE", order.user.id, more, order.user.balance);
    } else if (more > 0) {
      model.payFromBalance(order, more);
    } else if (RefundRules.overflowsBalance(order, -more)) {
      return ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", "balance", -more);
    } else {
      model.refund(order, -more);
    }
    if (order.is("PLACED") && ofPrice == payments.entitled(order)) {
      order.finalBalancePayment = ofPrice;
    } else {
      long part = order.prepaid() + ofPrice;
      order.prepaid = part == 0 ? null : (Long) part;
    }
    boolean isCovered = payments.isCovered(order);
    order.settled += ofDebt;
    return isCovered ? payments.paid(order, null) : moneyChanged(order);
  }

  private String moneyChanged(Order order) {
    order.touch(model);
    model.writeEvent("ORDER_MONEY_CHANGED", order, payments.due(order));
    return ResultFormat.line("order", order.id);
  }

  String acceptUnpaid(Order order) {
    if (order.status.equals("CANCELLED")) {
      return ResultFormat.rejection("NOT_PAYABLE", order.id, order.status);
    }
    if (order.status.equals("PLACED") && order.accepted == null) {
      order.accepted = model.now;
      order.touch(model);
      model.write("ORDER_ACCEPTED", order);
    }
    return ResultFormat.line("order", order.id);
  }

  String cancel(Order order) {
    if (order.status.equals("CANCELLED")) {
      return model.isUndone(order)
          ? ResultFormat.line("order", order.id)
          : ResultFormat.rejection("NOT_CANCELLABLE", order.id, order.status);
    }
    if (model.isShipped(order)) {
      return ResultFormat.rejection("ALREADY_SHIPPED", order.id, order.firstShippedAt);
    }
    return cancelAndRefund(order);
  }

  String cancelAsCustomer(Order order) {
    return order.isReturned() && !order.is("CANCELLED") && !model.isShipped(order)
        ? ResultFormat.rejection("NOT_CANCELLABLE", order.id, order.status)
        : cancel(order);
  }

  String returnUnpaid(Order order) {
    if (order.is("CANCELLED")) {
      return cancel(order);
    }
    return order.is("PLACED") || (order.shippedItems > 0 && order.isPaidByReturn)
        ? cancelAndRefund(order)
        : ResultFormat.rejection("NOT_CANCELLABLE", order.id, order.status);
  }

  private String cancelAndRefund(Order order) {
    long rest = refunds.unrefundedBalancePart(order);
    if (RefundRules.overflowsBalance(order, rest)) {
      return ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", "balance", rest);
    }
    order.isSaleTakenBack = order.shippedItems > 0;
    undo(order, order.is("PAID") ? "REFUNDED" : "CANCELLED");
    model.write("ORDER_CANCELLED", order);
    return ResultFormat.line("order", order.id);
  }

  String ship(Order order) {
    if (order.shippedAt != null) {
      return ResultFormat.line("order", order.id);
    }
    String rejection = checkShippable(order, false);
    if (rejection == null && order.shippedItems > 0) {
      return ResultFormat.rejection("SHIPMENT_NEEDS_KEY", order.id);
    }
    return rejection == null ? send(order) : rejection;
  }

  String checkShippable(Order order, boolean hasLeft) {
    boolean isAccepted = order.status.equals("PLACED") && order.accepted != null;
    boolean isPaid = order.is("PAID") && (hasLeft || !payments.isReversed(order));
    if (!(isAccepted || isPaid) || order.isReturned() || order.shippedAt != null) {
      return ResultFormat.rejection("NOT_SHIPPABLE", order.id, order.status);
    }
    return hasLeft || order.holds.isEmpty()
        ? null
        : ResultFormat.rejection("ORDER_ON_HOLD", order.id, order.holds);
  }

  String send(Order order) {
    order.version++;
    order.shippedAt = model.now;
    order.firstShippedAt = order.shippedItems == 0 ? model.now : order.firstShippedAt;
    order.shippedItems = order.items.size();
    model.write("ORDER_SHIPPED", order);
    return ResultFormat.line("order", order.id);
  }

  String returnCoupon(Order order) {
    if (order.shippedAt == null || !order.isReturned()) {
      long left =
          order.items.stream()
              .mapToLong(item -> item.quantity() - order.returned(item).refunded())
              .sum();
      return ResultFormat.rejection("NOT_RETURNED", order.id, order.shippedAt, left);
    }
    if (order.issued != null && !order.is("CANCELLED")) {
      model.releaseCoupon(order.issued);
      order.issued = null;
      order.couponReturnedAt = model.now;
      order.version++;
      model.writeEvent("ORDER_REFUNDED", order, 0);
    }
    return ResultFormat.line("order", order.id);
  }

  private void undo(Order order, String payment) {
    if (order.tax != null && order.is("PAID")) {
      order.tax.cancel(order.amount() - model.totalRefunds(order));
    }
    if (order.is("PAID")) {
      order.modified = model.modified(order.modified);
    }
    long owed = payments.surplus(order);
    refunds.creditBalance(order, refunds.unrefundedBalancePart(order));
    order.settled -= payments.releasableOnCancel(order);
    for (Item item : order.items) {
      model.restock(order, item.option(), item.quantity() - order.returned(item).refunded());
    }
    if (order.issued != null) {
      model.releaseCoupon(order.issued);
    }
    order.status = "CANCELLED";
    payments.credit(order, owed);

    order.change(model, payment);
  }

  /**
   * Expires overdue orders, earliest deadline first. Skips an order if its refund would overflow
   * the user's balance.
   */
  int expire(Predicate<Order> mayExpire) {
    List<Order> over =
        model.rows.orders.values().stream()
            .filter(order -> order.status.equals("PLACED") && !order.isOpen(model))
            .filter(mayExpire)
            .sorted(Comparator.comparing(order -> order.expires))
            .toList();
    int expired = 0;
    for (Order order : over) {
      if (!RefundRules.overflowsBalance(order, refunds.unrefundedBalancePart(order))) {
        undo(order, "CANCELLED");
        order.isExpired = true;
        model.write("ORDER_EXPIRED", order);
        expired++;
      }
    }
    return expired;
  }
}
