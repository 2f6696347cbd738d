package io.orderingengine.spring.console.internal.orderpage;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.OrderSummary;
import io.orderingengine.spring.console.internal.orderaction.HoldActions;
import io.orderingengine.spring.console.internal.orderaction.MetadataAction;
import io.orderingengine.spring.console.internal.orderedit.EditLines;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders an order's page: its heading and actions, then items, metadata, receipt and history. */
public record OrderView(
    OrderingEngine engine,
    LocalizedHtml html,
    Order order,
    OrderContents contents,
    OrderSummary summary) {
  public static Html of(OrderingEngine engine, LocalizedHtml html, Order found) {
    OrderContents contents = OrderContents.read(engine.orders(), found.id());
    DisplayedItems items = contents.items();
    return new OrderView(
            engine, html, items.order(), contents, OrderSummary.of(engine, html, items))
        .render();
  }

  private Html render() {
    var form = new OrderForm(engine, html.context(), order);
    OrderDetails details = contents.details();
    ReceiptTax tax = contents.tax(form);
    return tag(
        "div",
        Map.of("class", "order"),
        tag(
            "section",
            Map.of("class", "heading"),
            tag("h2", form.name()),
            " ",
            summary.status(),
            subtitle(),
            summary.successor(),
            EditLines.notice(form, details.edits()),
            summary.openPaymentWarning(),
            new HoldActions(form).notices(),
            new OrderActionLinks(form, summary.books(), summary.steps()).render()),
        new OrderItemsSection(form, summary.items(), tax)
            .render(details.shipments(), details.edits()),
        new MetadataAction(form).section(details.metadata()),
        new OrderReceipt(form, summary.books().account(), summary.steps(), tax).section(details),
        summary.history());
  }

  private Html subtitle() {
    boolean expires =
        order.state() == OrderState.AWAITING_PAYMENT
            && !order.hasPendingEdit()
            && summary.openPayments().isEmpty();
    Optional<User> customer = engine.users().find(order.userId());
    return html.definitionList(
        Message.CUSTOMER,
        Links.toCustomer(customer, order),
        Message.EMAIL,
        customer.map(User::email).map(Links::toMail).orElse(null),
        Message.CREATED,
        order.createdAt(),
        Message.EXTERNAL_ID,
        order.externalId(),
        summary.dueLabel(),
        MoneyFormat.nullIfZero(order.toPay()),
        Message.TERM,
        order.termDays() == null ? null : html.context().days(order.termDays()),
        Message.CUSTOMER_BALANCE,
        OrderStates.isDebt(order) ? balance() : null,
        Message.EXPIRES,
        expires ? order.expiresAt() : null);
  }

  private @Nullable Money balance() {
    return engine
        .balances()
        .find(order.userId())
        .map(Balance::amount)
        .filter(Money::isPositive)
        .orElse(null);
  }
}
