package io.orderingengine.spring.console.internal.order;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Renders an order's state and history, for its page and for the forms that act on it. */
public record OrderSummary(
    OrderingEngine engine,
    LocalizedHtml html,
    OrderWithAccount books,
    DisplayedItems items,
    List<OrderHistoryEntry> steps,
    List<String> openPayments) {

  public static OrderSummary of(OrderingEngine engine, LocalizedHtml html, DisplayedItems items) {
    Order order = items.order();
    return new OrderSummary(
        engine,
        html,
        OrderWithAccount.read(engine, List.of(order)).findAny().orElseThrow(),
        items,
        engine.orders().history(order.id()),
        engine.payments().openPayments(order.id()));
  }

  Order order() {
    return books.order();
  }

  public List<Html> successor() {
    return steps.stream()
        .flatMap(step -> step.replacedBy().stream())
        .map(
            id ->
                Links.to(
                    EntityType.ORDER,
                    id.value(),
                    html.context().translate(Message.STEP_REPLACED_BY, id)))
        .map(link -> Html.note("review", link))
        .toList();
  }

  public Enum<?> dueLabel() {
    return books.isWrittenOff() ? OrderHistoryType.WRITTEN_OFF : Message.AMOUNT_DUE;
  }

  public Html history() {
    return new OrderTimeline(engine, html, items, steps).section();
  }

  /** Renders the facts that stand above a form. */
  Html facts() {
    return tag(
        "div",
        html.definitionList(
            Message.ORDER,
            Links.to(order().id()),
            Message.STATUS,
            status(),
            Message.CUSTOMER,
            Links.toCustomer(engine, order()),
            Message.ORDER_TOTAL,
            order().paymentAmount(),
            Message.REFUNDED,
            books.refunded(engine),
            dueLabel(),
            MoneyFormat.nullIfZero(order().toPay())),
        openPaymentWarning());
  }

  public Object status() {
    return ListedStates.of(engine, List.of(order())).status(html.context(), books);
  }

  /** Returns the order's state, with a mark for an amount due that the state does not tell. */
  static Object status(PageContext context, OrderWithAccount books, Object state) {
    Order order = books.order();
    if (books.isWrittenOff()) {
      return tag(
          "span",
          StatusBadge.CLOSED.of(order.state(), context),
          " ",
          StatusBadge.CLOSED.of(OrderHistoryType.WRITTEN_OFF, context));
    }

    if (!order.toPay().isPositive()) {
      return state;
    }
    if (order.hasPendingEdit()) {
      return tag("span", state, " ", StatusBadge.NOTICE.of(Message.EDIT_UNPAID, context));
    }
    if (order.status() == OrderStatus.PLACED && OrderStates.held(order).isPositive()) {
      boolean isShipped = order.state() == OrderState.SHIPPED_UNPAID;
      return tag(
          "span",
          isShipped ? StatusBadge.orLabel(OrderState.SHIPPED, context) : state,
          " ",
          StatusBadge.NOTICE.of(Message.PARTLY_PAID, context));
    }
    return switch (order.state()) {
      case AWAITING_PAYMENT, SHIPPED_UNPAID, PAYMENT_REVERSED -> state;
      default -> tag("span", state, " ", StatusBadge.NOTICE.of(Message.AMOUNT_DUE, context));
    };
  }

  public @Nullable Html openPaymentWarning() {
    return openPayments.isEmpty()
        ? null
        : Html.note(
            "review",
            html.context().translate(Message.PAYMENT_OPEN_HINT, String.join(", ", openPayments)));
  }
}
