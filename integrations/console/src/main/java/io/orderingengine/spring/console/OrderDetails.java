package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.RepaymentStatus;
import io.orderingengine.order.Repayments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An order with all its amounts, its story and its items. */
@SuppressWarnings("deprecation") // also serves shops that use the deprecated payment calls
record OrderDetails(OrderingEngine engine, LocalizedHtml html) {
  /** The repayments, if the engine records them. */
  static Optional<Repayments> repayments(OrderingEngine engine) {
    try {
      return Optional.of(engine.repayments());
    } catch (IllegalStateException off) {
      return Optional.empty();
    }
  }

  /** Returns an order's repayments, or none if the engine does not record them. */
  static List<Repayment> repayments(OrderingEngine engine, Order order) {
    return repayments(engine).map(each -> each.of(order.id())).orElse(List.of());
  }

  /** Returns why the last attempt to send a refund failed, or null. */
  static @Nullable String lastError(PendingRefund refund, @Nullable RepaymentAttempts attempts) {
    return refund.lastError() != null || attempts == null
        ? refund.lastError()
        : attempts.failure(refund.id());
  }

  /** Returns the status, followed by SHIPPED or EXPIRED where that applies. */
  static String status(Order order) {
    if (order.shippedAt() != null) {
      return order.status() + ", SHIPPED";
    }
    return isExpired(order) ? order.status() + ", EXPIRED" : order.status().toString();
  }

  /** Whether it was cancelled because it was not paid in time. */
  static boolean isExpired(Order order) {
    return order.status() == OrderStatus.CANCELLED
        && order.payment().paidAt() == null
        && order.expiresAt() != null
        && !order.modifiedAt().isBefore(order.expiresAt());
  }

  /** Returns the amount that still has to be repaid outside the engine. */
  static Money owed(List<Repayment> repayments) {
    return repayments.stream()
        .filter(each -> each.status() == RepaymentStatus.DUE)
        .map(Repayment::amount)
        .reduce(Money.ZERO, Money::plus);
  }

  /** Returns the amount that the buyer has actually got back, excluding repayments still due. */
  static Money back(Order order, List<Repayment> repayments) {
    return refunded(order)
        .minus(
            owed(
                repayments.stream()
                    .filter(each -> each.reason() != RepaymentReason.UNUSABLE_PAYMENT)
                    .toList()));
  }

  /** Returns the amount of all refunds and of a cancellation, including repayments still due. */
  static Money refunded(Order order) {
    if (order.status() != OrderStatus.CANCELLED) {
      return order.refundedAmount();
    }
    return order.payment().paidAt() == null ? order.balanceAmount() : order.paymentAmount();
  }

  static @Nullable Money ifAny(Money money) {
    return money.equals(Money.ZERO) ? null : money;
  }

  Html of(Order order) {
    List<Repayment> repayments = repayments(engine, order);
    return tag(
        "div",
        html.section(Message.ORDER, facts(order, repayments), actions(order)),
        new OrderStory(engine, html).of(order, repayments),
        html.section(Message.ITEMS, amounts(order), items(order)));
  }

  private Html facts(Order order, List<Repayment> repayments) {
    PaymentStatus payment = order.payment().status();
    return html.facts(
        Message.ID, "" + order.id(),
        Message.STATUS, status(order),
        Message.CUSTOMER, customer(engine, order),
        Message.EXTERNAL_ID, order.externalId(),
        Message.COUPON, order.issuedCouponId() == null ? null : coupon(order.issuedCouponId()),
        Message.TOTAL, order.paymentAmount(),
        Message.REFUNDED, ifAny(back(order, repayments)),
        Message.STILL_OWED, ifAny(owed(repayments)),
        Message.PAYMENT,
            // The order must not look fully refunded while a repayment is still due.
            owed(repayments).isPositive()
                ? html.context().say(Message.NOT_ALL_BACK, payment)
                : payment);
  }

  /** Links to the actions that the order's current state allows. */
  private Html actions(Order order) {
    Map<String, Object> id = Map.of("id", order.id());
    boolean isOpen = order.status() != OrderStatus.CANCELLED;
    return tag(
        "p",
        Map.of("class", "links"),
        order.toPay().isPositive() || !isOpen
            ? html.act("confirm", Message.CONFIRM_PAYMENT, id)
            : null,
        order.awaitsPayment() && order.expiresAt() != null
            ? html.act("accept", Message.ACCEPT_UNPAID, id)
            : null,
        isOpen && order.shippedAt() == null ? html.act("cancel", Message.CANCEL_ORDER, id) : null,
        order.shippedAt() != null && order.awaitsPayment()
            ? html.act("take-back", Message.PARCEL_BACK, id)
            : null,
        order.status() == OrderStatus.PAID && OrderActions.left(order).isPositive()
            ? html.act("refund", Message.REFUND_ORDER, id)
            : null);
  }

  private Html amounts(Order order) {
    Money charges = order.items().stream().map(OrderItem::charge).reduce(Money.ZERO, Money::plus);
    return html.facts(
        Message.SUBTOTAL, order.totalAmount().minus(charges).minus(order.feeAmount()),
        Message.DISCOUNT, ifAny(order.discountAmount()),
        Message.CHARGES, ifAny(charges),
        Message.FEE, ifAny(order.feeAmount()),
        Message.TO_PAY, ifAny(order.toPay()),
        Message.FROM_BALANCE, ifAny(order.balanceAmount()),
        Message.OUTSIDE,
            order.payment().reference() == null
                ? null
                : ifAny(order.paymentAmount().minus(order.balanceAmount())),
        Message.WITHOUT_UNITS, ifAny(order.otherRefunds()));
  }

  /** Links to the customer. Shows the id if the name has been erased. */
  static Html customer(OrderingEngine engine, Order order) {
    String name = engine.users().find(order.userId()).map(User::name).orElse("");
    return LocalizedHtml.link(
        EntityType.CUSTOMER, order.userId().value(), name.isEmpty() ? "" + order.userId() : name);
  }

  private @Nullable Html coupon(IssuedCouponId id) {
    return engine
        .coupons()
        .findIssued(id)
        .flatMap(issued -> engine.coupons().find(issued.couponId()))
        .map(LocalizedHtml::link)
        .orElse(null);
  }

  private Html items(Order order) {
    return html.table(
        List.of(
            Message.ITEM,
            Message.OPTION,
            Message.PRICE,
            Message.QUANTITY,
            Message.DISCOUNT,
            Message.CHARGES,
            Message.RETURNED),
        order.items().stream().map(OrderDetails::row).toList());
  }

  private static List<@Nullable Object> row(OrderItem item) {
    return Arrays.asList(
        item.name(),
        LocalizedHtml.link(EntityType.OPTION, item.optionId().value()),
        item.unitPrice(),
        item.quantity(),
        ifAny(item.discountShare()),
        ifAny(item.charge()),
        item.refunded());
  }
}
