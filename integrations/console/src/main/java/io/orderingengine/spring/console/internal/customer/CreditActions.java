package io.orderingengine.spring.console.internal.customer;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.Balances;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.PreparedAction.ActionTarget;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the actions that add credit to a customer's balance, or take credit back.
 *
 * <p>Balances have no conditional commands. A form's idempotency key is therefore derived from the
 * displayed state, so that only one of the forms that showed this state takes effect.
 */
public record CreditActions(OrderingEngine engine) {
  public PreparedAction add(PageContext context) {
    return prepare(context, ActionResultType.CREDIT_ADDED, Message.ADD_CREDIT_HINT);
  }

  public PreparedAction takeBack(PageContext context) {
    return prepare(context, ActionResultType.CREDIT_TAKEN, Message.TAKE_CREDIT_HINT);
  }

  /** Renders the links for a customer's page, or returns null if the actions are off. */
  @Nullable Html links(LocalizedHtml html, User customer) {
    UserId user = customer.id();
    if (!html.context().rules().creditLimit().isPositive()) {
      return null;
    }
    Money balance = balance(user);
    Map<String, Object> fields = Map.of("id", user, PageContext.SEEN, state(user, balance));
    return tag(
        "p",
        Map.of("class", "actions"),
        Names.isErased(customer) ? null : html.actionLink("add-credit", Message.ADD_CREDIT, fields),
        balance.isPositive() ? html.actionLink("take-credit", Message.TAKE_CREDIT, fields) : null);
  }

  Money balance(UserId user) {
    return engine.balances().find(user).map(Balance::amount).orElse(Money.ZERO);
  }

  /** Includes the newest entry, because a balance can return to an earlier amount. */
  private String state(UserId user, Money balance) {
    List<BalanceEntry> newest = engine.balances().history(user, PageRequest.newestFirst(1)).items();
    return balance.amount() + "_" + (newest.isEmpty() ? 0 : newest.get(0).id());
  }

  private PreparedAction prepare(PageContext context, ActionResultType type, Message hint) {
    User user = context.require(engine.users().find(UserId.of(context.id("id"))));
    var html = new LocalizedHtml(context);
    Html inputs =
        tag(
            "div",
            html.hint(hint, context.format(context.rules().creditLimit())),
            html.field("amount", Message.AMOUNT, ""),
            html.requiredNote());
    return new PreparedAction(target(html, user), inputs, () -> change(context, user.id(), type))
        .offeredIf(
            type == ActionResultType.CREDIT_TAKEN || !Names.isErased(user),
            context.translate(Message.CUSTOMER_ERASED));
  }

  ActionTarget target(LocalizedHtml html, User user) {
    Money balance = balance(user.id());
    String address = EntityType.CUSTOMER.url(user.id().value());
    return new ActionTarget(
        address,
        html.context().translate(Message.CUSTOMER) + " " + user.id(),
        state(user.id(), balance),
        html.definitionList(
            Message.CUSTOMER, user.name(), Message.EMAIL, user.email(), Message.BALANCE, balance),
        new CustomerView(engine, html).statement(user, address + "&history="));
  }

  static String key(PageContext context) {
    String seen = context.parameter(PageContext.SEEN);
    return seen.isEmpty() ? context.keyOrNew() : "console-credit-" + seen;
  }

  private Outcome<ActionResult> change(PageContext context, UserId user, ActionResultType type) {
    Money amount = context.positiveAmount("amount");
    if (amount.compareTo(context.rules().creditLimit()) > 0) {
      throw new InvalidInputException(
          "amount",
          context.translate(
              Message.ABOVE_CREDIT_LIMIT, context.format(context.rules().creditLimit())));
    }
    context.requireNote();
    String key = key(context);
    Balances balances = engine.balances().withReason(context.reason(context.note()));
    return ActionResult.from(
        type == ActionResultType.CREDIT_ADDED
            ? balances.topUp(user, amount, key)
            : balances.withdraw(user, amount, key),
        balance -> ActionResult.of(type, amount.amount()));
  }
}
