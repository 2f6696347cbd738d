package io.orderingengine.spring.console.internal.customer;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.spring.console.internal.order.CustomerDebts;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.order.OrderWithAccount;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders a customer with their orders, balance history and coupons. */
public record CustomerView(OrderingEngine engine, LocalizedHtml html) {
  /**
   * The request for the first page of a list. The page is short, so that a phone user can easily
   * scroll past the orders to the balance history.
   */
  private static final PageRequest NEWEST = PageRequest.newestFirst(8);

  public Html of(User user) {
    String here = EntityType.CUSTOMER.url(user.id().value());
    Html statement = statement(user, here + "&history=");
    return tag(
        "div",
        html.section(
            Message.CUSTOMER,
            html.definitionList(
                Message.ID, "" + user.id(),
                Message.NAME, user.name(),
                Message.EMAIL, user.email(),
                Message.EXTERNAL_ID, user.externalId(),
                Message.BALANCE, statement.equals(Html.NOTHING) ? null : balance(user),
                Message.CREATED, user.createdAt()),
            new CreditActions(engine).links(html, user),
            payOutLink(user)),
        debts(user),
        orders(user, here + "&orders="),
        statement,
        coupons(user, here + "&coupons="));
  }

  private @Nullable Html payOutLink(User user) {
    return Names.isErased(user) && new CreditActions(engine).balance(user.id()).isPositive()
        ? tag(
            "p",
            Map.of("class", "actions"),
            html.actionLink("pay-out", Message.PAY_OUT, Map.of("id", user.id())))
        : null;
  }

  private @Nullable Money balance(User user) {
    return engine.balances().find(user.id()).map(Balance::amount).orElse(null);
  }

  /** Renders the orders for which the customer owes money, or returns null if there are none. */
  private @Nullable Html debts(User user) {
    CustomerDebts debts = CustomerDebts.read(engine, user.id());
    if (debts.orders().isEmpty() && debts.isComplete()) {
      return null;
    }
    boolean hasMoney = Objects.requireNonNullElse(balance(user), Money.ZERO).isPositive();
    ListedStates states =
        ListedStates.of(engine, debts.orders().stream().map(OrderWithAccount::order).toList());
    return html.section(
        Message.AMOUNTS_DUE,
        html.table(
            List.of(Message.ORDER, Message.STATUS, Message.AMOUNT_DUE, Message.CHANGE),
            debts.orders().stream().map(debt -> debtRow(debt, states, hasMoney)).toList()),
        debts.isComplete() ? null : html.hint(Message.NEWEST_ONLY, CustomerDebts.MAX_SCANNED));
  }

  private List<@Nullable Object> debtRow(
      OrderWithAccount debt, ListedStates states, boolean hasMoney) {
    Order order = debt.order();
    return Arrays.asList(
        Links.to(order.id()),
        states.status(html.context(), debt),
        order.toPay(),
        hasMoney ? html.actionLink("collect", Message.COLLECT, order, Map.of()) : null);
  }

  private Html orders(User user, String more) {
    Page<Order> orders =
        engine
            .orders()
            .page(OrderQuery.all().ofUser(user.id()), html.pageRequest("orders", NEWEST));
    ListedStates states = ListedStates.of(engine, orders.items());
    List<OrderWithAccount> listed = OrderWithAccount.read(engine, orders.items()).toList();
    return html.section(
        Message.ORDERS,
        html.table(
            List.of(
                Message.ORDER,
                Message.STATUS,
                Message.TOTAL,
                Message.REFUNDED,
                Message.REFUND_PENDING,
                Message.CREATED),
            listed.stream().map(each -> row(each, states)).toList()),
        html.nextPageLink(more, orders));
  }

  private List<@Nullable Object> row(OrderWithAccount listed, ListedStates states) {
    Order order = listed.order();
    return Arrays.asList(
        Links.to(order.id()),
        states.status(html.context(), listed),
        order.paymentAmount(),
        listed.refunded(engine),
        engine.payments().pendingRefunds(order.id()).stream()
            .map(refund -> html.context().format(refund.amount()))
            .collect(Collectors.joining(" + ")),
        order.createdAt());
  }

  /** Renders the history of the balance, or nothing if it was never used. */
  Html statement(User user, String more) {
    Page<StatementLine> lines =
        engine
            .balances()
            .statement(user.id(), html.pageRequest("history", PageRequest.newestFirst(20)));
    List<StatementLine> shown =
        lines.items().stream().filter(line -> !isEmptyOpening(line.entry())).toList();
    if (shown.isEmpty()) {
      return Html.NOTHING;
    }
    return html.section(
        Message.HISTORY,
        html.table(
            List.of(
                Message.CREATED,
                Message.TYPE,
                Message.AMOUNT,
                Message.BALANCE_AFTER,
                Message.REASON),
            shown.stream().map(this::lineRow).toList()),
        html.nextPageLink(more, lines));
  }

  private static boolean isEmptyOpening(BalanceEntry entry) {
    return entry.type() == BalanceEntryType.TOP_UP && entry.amount().equals(Money.ZERO);
  }

  /** A top-up or a withdrawal whose reason the console has written is an operator's credit. */
  private List<@Nullable Object> lineRow(StatementLine line) {
    BalanceEntry entry = line.entry();
    Object type = entry.type();
    Object details = entry.reason();
    String[] operatorAndNote =
        Objects.requireNonNullElse(entry.reason(), "")
            .split(Pattern.quote(PageContext.BY_CONSOLE + ": "), 2);
    if (entry.orderId() != null) {
      details = Links.to(entry.orderId());
      boolean hasReturned =
          entry.type() == BalanceEntryType.WITHDRAWAL && entry.amount().isPositive();
      type = hasReturned ? OrderHistoryType.PAYOUT_RETURNED : type;
    } else if (operatorAndNote.length == 2) {
      Message label =
          entry.amount().isPositive() ? Message.CREDIT_GIVEN_BY : Message.CREDIT_TAKEN_BY;
      type = html.context().translate(label, operatorAndNote[0]);
      details = operatorAndNote[1];
    }
    return Arrays.asList(entry.createdAt(), type, entry.amount(), line.balanceAfter(), details);
  }

  private Html coupons(User user, String more) {
    Page<IssuedCoupon> coupons =
        engine.coupons().issuedTo(user.id(), html.pageRequest("coupons", NEWEST));
    return html.section(
        Message.COUPONS,
        html.table(
            List.of(Message.COUPON, Message.STATUS, Message.EXPIRES, Message.CREATED),
            coupons.items().stream().map(this::couponRow).toList()),
        html.nextPageLink(more, coupons));
  }

  private List<@Nullable Object> couponRow(IssuedCoupon coupon) {
    return Arrays.asList(
        Links.to(engine, coupon.couponId()),
        coupon.status(),
        coupon.expiresAt(),
        coupon.createdAt());
  }
}
