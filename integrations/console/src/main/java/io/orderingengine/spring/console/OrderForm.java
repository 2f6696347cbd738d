package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.Payments;
import io.orderingengine.spring.console.Confirmation.Subject;

/** The order that a form names, in its current state, and the engine's commands for the form. */
record OrderForm(OrderingEngine engine, PageContext context, Order order) {

  static OrderForm read(OrderingEngine engine, PageContext context) {
    return new OrderForm(
        engine, context, context.found(engine.orders().find(OrderId.of(context.id("id")))));
  }

  LocalizedHtml html() {
    return new LocalizedHtml(context);
  }

  /** Returns the version that the form showed, or the current one for a program. */
  private long version() {
    return isFromProgram() ? order.version() : context.number(ActionForm.SEEN);
  }

  private boolean isFromProgram() {
    return context.parameter(ActionForm.SEEN).isEmpty();
  }

  /** Returns commands that require the version, and store the operator. */
  Orders orders() {
    return engine.orders().ifVersion(version()).withReason(context.reason());
  }

  /** Returns the view for a keyed command. A program may send a key instead of a version. */
  Orders keyedOrders() {
    return isFromProgram() && !context.key().isEmpty()
        ? engine.orders().withReason(context.reason())
        : orders();
  }

  Payments payments() {
    return engine.payments().ifVersion(version()).withReason(context.reason());
  }

  Subject subject() {
    return subject(EntityType.ORDER.address(order.id().value()));
  }

  /** Shows the order with its history, so that earlier payments and refunds are visible. */
  Subject subject(String address) {
    var details = OrderDetails.of(engine, html(), order);
    return new Subject(
        address,
        context.say(Message.ORDER) + " " + order.id(),
        order.version(),
        details.facts(),
        details.history());
  }

  Html items() {
    return tag("p", OrdersPage.items(order));
  }
}
