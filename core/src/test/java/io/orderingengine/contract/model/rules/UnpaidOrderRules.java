package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Issued;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.time.Instant;

/** The model's rules for changing the coupon or the deadline of an order that awaits payment. */
public final class UnpaidOrderRules {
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
    String rejection = checkChange(order, c.issuedCoupon());
    return rejection != null ? rejection : apply(order, model.rows.issued.get(c.issuedCoupon()));
  }

  /** Returns why an order cannot apply an issued coupon, or remove its coupon, or null. */
  String checkChange(Order order, Long coupon) {
    if (isRepeat(order, coupon)) {
      return null;
    }
    String rejection = checkAwaitsPayment(order);
    rejection = rejection != null ? rejection : checkChangeable(order);
    return rejection != null
        ? rejection
        : carts.checkCoupon(coupon, order.user, CartRules.Basket.of(order));
  }

  /** Returns why an order cannot claim a coupon, or null. */
  String checkClaim(Order order, long coupon) {
    Issued held = model.couponRules.held(coupon, order.user);
    if (held != null) {
      return checkChange(order, held.id);
    }
    String rejection = checkAwaitsPayment(order);
    rejection = rejection != null ? rejection : model.couponRules.checkAvailable(coupon);
    rejection = rejection != null ? rejection : checkChangeable(order);
    return rejection != null
        ? rejection
        : carts.checkUsable(
            model.couponRules.draft(coupon, order.user), CartRules.Basket.of(order));
  }

  /** Applies a checked coupon, or none if it is null. The order claims a coupon that is a draft. */
  String apply(Order order, Issued coupon) {
    if (coupon != order.issued) {
      reprice(order, coupon);
      emitChange(order);
    }
    return payments.isCovered(order)
        ? payments.paid(order, null)
        : ResultFormat.line("order", order.id);
  }

  /** Replaces an order's coupon with another, and refunds the points above the new price. */
  void reprice(Order order, Issued coupon) {
    if (coupon != null && coupon != model.rows.issued.get(coupon.id)) {
      coupon.claimedBy = order;
      model.couponRules.store(coupon);
    }
    long before = order.amount();
    replace(order, coupon);
    if (order.amount() != before) {
      order.modified = model.modified(order.modified);
    }
    long excess = order.prepaid() - order.amount();
    if (excess > 0) {
      order.prepaid = order.amount() == 0 ? null : (Long) order.amount();
      model.refundExcess(order, excess);
    }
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

  private String checkAwaitsPayment(Order order) {
    if (!order.awaitsPayment()) {
      return notAwaitingPayment(order);
    }
    return model.isOver(order.expires)
        ? ResultFormat.rejection("NOT_PAYABLE", order.id, order.status)
        : null;
  }

  private String checkChangeable(Order order) {
    if (payments.held(order) > 0 || order.deducted > 0) {
      return ResultFormat.rejection("COUPON_NOT_CHANGEABLE", order.id, "PARTLY_PAID");
    }
    if (order.reopenedAt != null) {
      return ResultFormat.rejection("COUPON_NOT_CHANGEABLE", order.id, "REOPENED");
    }
    return order.tax != null && !order.tax.rates.isIncluded()
        ? ResultFormat.rejection("COUPON_NOT_CHANGEABLE", order.id, "TAX_ADDED")
        : null;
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
    order.tax = order.tax == null ? null : new ModelTax(order, order.tax.rates);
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
    } else if (payments.isReversed(order)) {
      return "PAYMENT_REVERSED";
    } else if (payments.isRefunded(order)) {
      return "REFUNDED";
    } else if (order.awaitsPayment() || (order.shippedAt == null && order.isReturned())) {
      return "AWAITING_PAYMENT";
    } else if (order.shippedAt == null) {
      return order.holds.isEmpty() ? "AWAITING_SHIPMENT" : "ON_HOLD";
    }
    return order.is("PAID") ? "SHIPPED" : "SHIPPED_UNPAID";
  }
}
