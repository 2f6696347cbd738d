package io.orderingengine.contract.model;

import io.orderingengine.contract.model.ModelState.Issued;
import io.orderingengine.contract.model.ModelState.Order;
import java.time.Instant;
import java.util.Arrays;

/** The model's rules for changing the coupon or the deadline of an order that awaits payment. */
final class UnpaidOrderRules {
  private final ReferenceModel model;
  private final CartRules carts;
  private final PaymentRules payments;

  UnpaidOrderRules(ReferenceModel model, CartRules carts, PaymentRules payments) {
    this.model = model;
    this.carts = carts;
    this.payments = payments;
  }

  String change(Order order, Call.ChangeDeadline c) {
    if (!order.awaitsPayment()) {
      return notAwaitingPayment(order);
    }
    Instant deadline = model.now.plusSeconds(c.seconds());
    if (!deadline.equals(order.expires)) {
      order.expires = deadline;
      emitChange(order);
    }
    return ResultFormat.line("order", order.id);
  }

  String change(Order order, Call.ChangeCoupon c) {
    if (isRepeat(order, c.issuedCoupon())) {
      return ResultFormat.line("order", order.id);
    }
    String rejection = check(order, c.issuedCoupon());
    if (rejection != null) {
      return rejection;
    }
    long before = order.amount();
    replace(order, model.rows.issued.get(c.issuedCoupon()));
    if (order.amount() != before) {
      order.modified = model.modified(order.modified);
    }
    long excess = order.prepaid() - order.amount();
    if (excess > 0) {
      order.prepaid = order.amount() == 0 ? null : (Long) order.amount();
      model.refundExcess(order, excess);
    }
    emitChange(order);
    return payments.isCovered(order)
        ? payments.paid(order, null)
        : ResultFormat.line("order", order.id);
  }

  /**
   * Returns whether the requested coupon change has already been made. Applying the same coupon
   * again succeeds even on a paid order, because the coupon itself could have completed the payment
   * by reducing the amount due to zero.
   */
  private static boolean isRepeat(Order order, Long coupon) {
    return coupon == null
        ? order.issued == null && order.awaitsPayment()
        : order.issued != null && order.issued.id == coupon && !order.is("CANCELLED");
  }

  private String check(Order order, Long coupon) {
    if (!order.awaitsPayment()) {
      return notAwaitingPayment(order);
    } else if (model.isOver(order.expires)) {
      return ResultFormat.rejection("NOT_PAYABLE", order.id, order.status, 0);
    } else if (payments.held(order) > 0 || order.deducted > 0) {
      return ResultFormat.rejection("COUPON_NOT_CHANGEABLE", order.id, "PARTLY_PAID");
    }
    long goods = Arrays.stream(CartRules.goods(order)).sum();
    return carts.checkCoupon(coupon, order.user, goods, order.ownDiscount);
  }

  private void replace(Order order, Issued coupon) {
    if (order.issued != null) {
      model.releaseCoupon(order.issued);
    }
    order.issued = coupon;
    if (coupon != null) {
      coupon.used = true;
      coupon.usedAt = model.now;
    }
    carts.applyDiscounts(order, model.ownDiscount(order));
  }

  private void emitChange(Order order) {
    order.touch(model);
    model.writeEvent("ORDER_MONEY_CHANGED", order, payments.due(order));
  }

  private String notAwaitingPayment(Order order) {
    return ResultFormat.rejection("NOT_AWAITING_PAYMENT", order.id, state(order));
  }

  String state(Order order) {
    if (order.is("CANCELLED")) {
      return order.isExpired ? "EXPIRED" : "CANCELLED";
    } else if (order.is("PAID") && payments.due(order) > 0) {
      return "PAYMENT_REVERSED";
    } else if (payments.isRefunded(order)) {
      return "REFUNDED";
    } else if (order.awaitsPayment() || (order.shippedAt == null && order.isReturned())) {
      return "AWAITING_PAYMENT";
    } else if (order.shippedAt == null) {
      return "AWAITING_SHIPMENT";
    }
    return order.is("PAID") ? "SHIPPED" : "SHIPPED_UNPAID";
  }
}
