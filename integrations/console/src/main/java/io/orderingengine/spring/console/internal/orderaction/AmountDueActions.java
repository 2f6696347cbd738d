package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.balance.Balance;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Collections;
import java.util.List;

/** Prepares the actions that end an order's amount due without a payment from the customer. */
public record AmountDueActions(OrderForm form) {
  private static final String AMOUNT = "amount";

  private Money balance() {
    return form.engine()
        .balances()
        .find(form.order().userId())
        .map(Balance::amount)
        .orElse(Money.ZERO);
  }

  public boolean offersCollection() {
    return OrderStates.isDebt(form.order()) && collection(Money.of(1)).isOffered();
  }

  private Preview<Order> collection(Money amount) {
    return Preview.of(
        form.engine().payments().dryRun().collect(form.order().id(), amount, "preview"));
  }

  public PreparedAction collect() {
    PageContext context = form.context();
    Money balance = balance();
    Money most = Collections.min(List.of(balance, form.order().toPay()));
    Html inputs =
        tag(
            "div",
            form.html().hint(Message.COLLECT_HINT, context.format(balance)),
            form.html().prefilled(AMOUNT, Message.AMOUNT, context.plain(most)),
            form.html().note());
    PreparedAction action =
        new PreparedAction(form.target(), inputs, this::takeFromBalance).withEngineReplay();
    return OrderStates.isDebt(form.order())
        ? action.offeredIf(collection(Money.of(1)), context)
        : action.refused(context.translate(Message.NO_DEBT));
  }

  private Outcome<ActionResult> takeFromBalance() {
    Money amount = form.context().positiveAmount(AMOUNT);
    return ActionResult.from(
        form.payments().collect(form.order().id(), amount, form.context().keyOrNew()),
        after -> ActionResult.of(ActionResultType.COLLECTED, amount.amount()));
  }

  public boolean offersWaiver() {
    return !Money.ZERO.equals(form.context().rules().waiveLimit())
        && form.preview().waive().isOffered();
  }

  public PreparedAction waive() {
    PageContext context = form.context();
    Preview<Refund> whole = form.preview().waive();
    Money most = whole.result().map(Refund::deducted).orElse(form.order().toPay());
    Money limit = context.rules().waiveLimit();
    Html inputs =
        tag(
            "div",
            form.items(),
            Html.note("review", context.translate(Message.WAIVE_HINT, context.format(most))),
            form.html().hint(Message.WAIVE_OR_WRITE_OFF),
            limit == null ? null : form.html().hint(Message.WAIVE_LIMIT, context.format(limit)),
            form.html().prefilled(AMOUNT, Message.AMOUNT, context.plain(most)),
            form.html().requiredNote());
    return new PreparedAction(form.target(), inputs, () -> waive(most))
        .offeredIf(whole, context)
        .withEngineReplay();
  }

  /** A script may omit the note, and the amount, which then is all that is due. */
  private Outcome<ActionResult> waive(Money most) {
    PageContext context = form.context();
    Money amount = context.parameters().containsKey(AMOUNT) ? context.positiveAmount(AMOUNT) : null;
    if (context.isFromBrowser()) {
      context.requireNote();
    }
    if (isCurrent()) {
      requireWithinLimit(amount == null ? most : amount);
    }
    OrderId id = form.order().id();
    Orders orders = form.keyedOrders();
    return ActionResult.from(
        amount == null
            ? orders.waive(id, context.keyOrNew())
            : orders.waive(id, amount, context.keyOrNew()),
        waiver -> ActionResult.of(ActionResultType.WAIVED, waiver.deducted().amount()));
  }

  /** An outdated form can only be replayed, and its own waiver must not count against it. */
  private boolean isCurrent() {
    return form.version() == form.order().version();
  }

  /** Throws if all waivers of the order, including this amount, would exceed the shop's limit. */
  public void requireWithinLimit(Money amount) {
    PageContext context = form.context();
    Money limit = context.rules().waiveLimit();
    if (limit == null) {
      return;
    }
    Money earlier = form.engine().orders().account(form.order().id()).orElseThrow().waived();
    if (amount.compareTo(limit.minus(earlier)) > 0) {
      throw new InvalidInputException(
          AMOUNT,
          context.translate(
              Message.ABOVE_WAIVE_LIMIT, context.format(limit), context.format(earlier)));
    }
  }

  public PreparedAction writeOff() {
    Order order = form.order();
    String due = form.context().format(order.toPay());
    Message hint =
        order.status() == OrderStatus.PLACED
            ? Message.WRITE_OFF_INVOICE_HINT
            : Message.WRITE_OFF_HINT;
    return new PreparedAction(
            form.target(),
            tag(
                "div",
                Html.note("review", form.context().translate(hint, due)),
                form.html().note()),
            () ->
                form.payments()
                    .writeOff(order.id())
                    .map(after -> ActionResult.fromVersions(order, after).withDetail(due)))
        .offeredIf(form.preview().writeOff(), form.context());
  }
}
