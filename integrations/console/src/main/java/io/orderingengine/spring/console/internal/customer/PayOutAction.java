package io.orderingengine.spring.console.internal.customer;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.Balances;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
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
import java.util.LinkedHashMap;
import java.util.Map;

/** Pays out the balance of an erased customer, or records that the shop has paid it otherwise. */
public record PayOutAction(OrderingEngine engine) {
  private static final String FIELD = "refundTo";
  private static final String MANUALLY = "manual";

  public PreparedAction prepare(PageContext context) {
    User user = context.require(engine.users().find(UserId.of(context.id("id"))));
    var html = new LocalizedHtml(context);
    Map<String, Message> ways = new LinkedHashMap<>();
    ways.put("provider", Message.PAY_OUT_TO_CARDS);
    ways.put(MANUALLY, Message.PAY_OUT_MANUALLY);
    Html inputs =
        tag(
            "div",
            html.hint(Message.PAY_OUT_HINT),
            html.field("amount", Message.AMOUNT, ""),
            html.dropDown(FIELD, Message.REFUND_TO, ways, context.parameter(FIELD)),
            html.note());
    var credit = new CreditActions(engine);
    return new PreparedAction(credit.target(html, user), inputs, () -> payOut(context, user))
        .offeredIf(
            Names.isErased(user) && credit.balance(user.id()).isPositive(),
            context.translate(Message.NOTHING_TO_PAY_OUT));
  }

  private Outcome<ActionResult> payOut(PageContext context, User customer) {
    if (!Names.isErased(customer)) { // a script can post a form that is not offered
      throw new InvalidInputException(context.translate(Message.NOTHING_TO_PAY_OUT));
    }
    UserId user = customer.id();
    Money amount = context.positiveAmount("amount");
    String key = CreditActions.key(context);
    Balances balances = engine.balances().withReason(context.reason(context.note()));
    boolean isManual = context.parameter(FIELD).equals(MANUALLY);
    Outcome<Balance> outcome =
        isManual ? balances.withdraw(user, amount, key) : balances.payOut(user, amount, key);
    if (!isManual && outcome.rejection().orElse(null) instanceof InsufficientBalance limit) {
      throw new InvalidInputException(
          "amount", context.translate(Message.ABOVE_PAYOUT, context.format(limit.available())));
    }
    ActionResultType type = isManual ? ActionResultType.CREDIT_TAKEN : ActionResultType.PAID_OUT;
    return ActionResult.from(outcome, balance -> ActionResult.of(type, amount.amount()));
  }
}
