package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Renders an order's page: its heading and actions, then items, metadata, receipt and history. */
record OrderView(
    OrderingEngine engine,
    LocalizedHtml html,
    OrderWithAccount books,
    DisplayedItems items,
    List<OrderHistoryEntry> steps,
    List<String> openPayments) {

  static OrderView of(OrderingEngine engine, LocalizedHtml html, Order order) {
    return new OrderView(
        engine,
        html,
        OrderWithAccount.read(engine, List.of(order)).findAny().orElseThrow(),
        DisplayedItems.of(engine, order),
        engine.orders().history(order.id()),
        engine.payments().openPayments(order.id()));
  }

  static @Nullable Money nullIfZero(Money money) {
    return money.equals(Money.ZERO) ? null : money;
  }

  private Order order() {
    return books.order();
  }

  Html page() {
    var form = new OrderForm(engine, html.context(), order());
    ReceiptTax tax = ReceiptTax.read(form);
    return tag(
        "div",
        Map.of("class", "order"),
        tag(
            "section",
            Map.of("class", "heading"),
            tag("h2", form.name()),
            " ",
            status(),
            subtitle(),
            successor(),
            openPaymentWarning(),
            new OrderActionLinks(form, books).render()),
        new OrderItemsSection(form, items, tax).render(),
        new MetadataAction(form).section(),
        new OrderReceipt(form, books.account(), steps, tax).section(),
        history());
  }

  private Html subtitle() {
    boolean expires = order().state() == OrderState.AWAITING_PAYMENT && openPayments.isEmpty();
    return html.definitionList(
        Message.CUSTOMER,
        customer(engine, order()),
        Message.CREATED,
        order().createdAt(),
        Message.EXTERNAL_ID,
        order().externalId(),
        dueLabel(),
        nullIfZero(order().toPay()),
        Message.CUSTOMER_BALANCE,
        AmountDueActions.isDebt(order()) ? balance() : null,
        Message.EXPIRES,
        expires ? order().expiresAt() : null);
  }

  private List<Html> successor() {
    return steps.stream()
        .flatMap(step -> step.replacedBy().stream())
        .map(
            id ->
                LocalizedHtml.link(
                    EntityType.ORDER,
                    id.value(),
                    html.context().translate(Message.STEP_REPLACED_BY, id)))
        .map(link -> Html.note("review", link))
        .toList();
  }

  private @Nullable Money balance() {
    return engine.balances().find(order().userId()).map(Balance::amount).orElse(null);
  }

  private Enum<?> dueLabel() {
    return books.isWrittenOff() ? OrderHistoryType.WRITTEN_OFF : Message.AMOUNT_DUE;
  }

  Html history() {
    return new OrderTimeline(engine, html, items, steps).section();
  }

  /** Renders the facts that stand above a form. */
  Html facts() {
    return tag(
        "div",
        html.definitionList(
            Message.ORDER,
            LocalizedHtml.link(EntityType.ORDER, order().id().value()),
            Message.STATUS,
            status(),
            Message.CUSTOMER,
            customer(engine, order()),
            Message.ORDER_TOTAL,
            order().paymentAmount(),
            Message.REFUNDED,
            books.nonZero(OrderAccount::refunds),
            dueLabel(),
            nullIfZero(order().toPay())),
        openPaymentWarning());
  }

  private Object status() {
    return successor().isEmpty()
        ? status(html.context(), books)
        : ReplacedOrders.badge(html.context());
  }

  /** Returns the order's state, with a mark for an amount due that the state does not tell. */
  static Object status(PageContext context, OrderWithAccount books) {
    Order order = books.order();
    if (books.isWrittenOff()) {
      return tag(
          "span",
          StatusBadge.CLOSED.of(order.state(), context),
          " ",
          StatusBadge.CLOSED.of(OrderHistoryType.WRITTEN_OFF, context));
    }
    Object state = StatusBadge.orLabel(order.state(), context);
    if (!order.toPay().isPositive()) {
      return state;
    }
    if (order.status() == OrderStatus.PLACED && OrderPreview.held(order).isPositive()) {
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

  private @Nullable Html openPaymentWarning() {
    return openPayments.isEmpty()
        ? null
        : Html.note(
            "review",
            html.context().translate(Message.PAYMENT_OPEN_HINT, String.join(", ", openPayments)));
  }

  /**
   * Renders a link to the order's customer. The link text is the customer's name, or the id if the
   * name has been erased.
   */
  static Html customer(OrderingEngine engine, Order order) {
    String name =
        engine
            .users()
            .find(order.userId())
            .filter(user -> !CreditActions.isErased(user))
            .map(User::name)
            .orElse("" + order.userId());
    return LocalizedHtml.link(EntityType.CUSTOMER, order.userId().value(), name);
  }

  /**
   * Returns an item's name, or its option id if the item has no name. Older engine versions did not
   * store item names.
   */
  static String name(OrderItem item) {
    return Objects.requireNonNullElse(item.name(), "" + item.optionId());
  }
}
