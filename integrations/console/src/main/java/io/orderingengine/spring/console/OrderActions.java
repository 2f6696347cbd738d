package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.spring.console.Confirmation.Done;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Prepares the changes of a single order. Each requires the version that was shown, and stores the
 * operator.
 */
record OrderActions(OrderingEngine engine) {
  static boolean canCancel(Order order) {
    return order.status() != OrderStatus.CANCELLED
        && order.shippedAt() == null
        && order.items().stream().allMatch(item -> item.shipped() == 0);
  }

  static boolean canRefund(Order order) {
    return order.status() == OrderStatus.PAID && netPaid(order).isPositive();
  }

  static boolean canAccept(Order order) {
    return order.state() == OrderState.AWAITING_PAYMENT && order.expiresAt() != null;
  }

  static boolean canReturn(Order order) {
    return order.state() == OrderState.SHIPPED_UNPAID;
  }

  /** Returns what the customer has paid, less chargebacks and the refunds made in the engine. */
  static Money netPaid(Order order) {
    Money net = order.paymentAmount().minus(order.toPay()).minus(order.refundedAmount());
    return order.status() != OrderStatus.CANCELLED && net.isPositive() ? net : Money.ZERO;
  }

  Confirmation cancel(PageContext context) {
    return cancellation(context, OrderActions::canCancel, Orders::cancel);
  }

  Confirmation returnUnpaid(PageContext context) {
    return cancellation(context, OrderActions::canReturn, Orders::returnUnpaid);
  }

  private Confirmation cancellation(
      PageContext context,
      Predicate<Order> isPossible,
      BiFunction<Orders, OrderId, Outcome<Order>> command) {
    Order order = order(context);
    String refund = context.text(netPaid(order).minus(alreadyReturned(context, order)));
    return of(
        context,
        order,
        isPossible.test(order),
        Html.note("review", context.say(Message.CANCEL_HINT, refund)),
        () ->
            command
                .apply(orders(context, order), order.id())
                .map(
                    cancelled ->
                        new Done(refund, RefundTracking.untracked(cancelled, engine), Money.ZERO)));
  }

  private Money alreadyReturned(PageContext context, Order order) {
    return OrderHistory.read(engine, new LocalizedHtml(context), order).alreadyReturned();
  }

  Confirmation acceptUnpaid(PageContext context) {
    Order order = order(context);
    return of(
        context,
        order,
        canAccept(order),
        new LocalizedHtml(context).hint(Message.ACCEPT_UNPAID_HINT),
        () -> orders(context, order).acceptUnpaid(order.id()).map(accepted -> Done.of("")));
  }

  Confirmation refund(PageContext context) {
    Order order = order(context);
    var html = new LocalizedHtml(context);
    Money refundable = order.paymentAmount().minus(order.refundedAmount());
    Money returned = alreadyReturned(context, order);
    return of(
        context,
        order,
        canRefund(order),
        tag(
            "div",
            html.field("amount", Message.AMOUNT, context.money().plain(refundable)),
            order.toPay().isPositive()
                ? Html.note(
                    "review", context.say(Message.REFUND_LOWERS_DUE, context.text(order.toPay())))
                : null,
            returned.isPositive()
                ? Html.note(
                    "review", context.say(Message.REFUND_COVERS_RETURNED, context.text(returned)))
                : null,
            html.hint(Message.REFUND_HINT)),
        () ->
            refund(context, order)
                .map(refund -> Done.of(context.text(refund.amount()), refund, engine)));
  }

  /** Only programs send an idempotency key, instead of a version. */
  private Outcome<Refund> refund(PageContext context, Order order) {
    Money amount = context.positiveAmount("amount");
    String key = context.parameter("key");
    return key.isEmpty()
        ? orders(context, order).refund(order.id(), amount)
        : engine.orders().withReason(context.reason()).refund(order.id(), amount, key);
  }

  Orders orders(PageContext context, Order order) {
    return engine.orders().ifVersion(order.version()).withReason(context.reason());
  }

  Order order(PageContext context) {
    return context.found(engine.orders().find(OrderId.of(context.id("id"))));
  }

  /** Shows the order with its history, so that earlier payments and refunds are visible. */
  Confirmation of(
      PageContext context,
      Order order,
      boolean isPossible,
      Html more,
      Supplier<Outcome<Done>> command) {
    var html = new LocalizedHtml(context);
    var details = OrderDetails.of(engine, html, order);
    return new Confirmation(
        EntityType.ORDER.address(order.id().value()),
        context.say(Message.ORDER) + " " + order.id(),
        order.version(),
        tag(
            "div",
            details.facts(),
            tag("p", OrdersPage.items(order)),
            details.history().table(),
            isPossible ? more : null),
        isPossible,
        "",
        command);
  }
}
