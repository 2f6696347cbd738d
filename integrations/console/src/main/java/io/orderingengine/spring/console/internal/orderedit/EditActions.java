package io.orderingengine.spring.console.internal.orderedit;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Edit;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.RefundDestination;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Prepares the actions that edit an order, and that drop its pending edit. */
public record EditActions(OrderForm form) {
  public static final String EDIT = "edit";
  public static final String DROP = "drop-edit";

  public PreparedAction edit() {
    return reviewed(EditForm.read(form));
  }

  /** Adds the quote of the entered edit, or why it is not possible. */
  private PreparedAction reviewed(EditForm fields) {
    PageContext context = form.context();
    InvalidInputException problem;
    try {
      NewEdit entered = fields.entered();
      Edit quote = accepted(form.engine().orders().quoteEdit(form.order().id(), entered));
      Order after =
          accepted(form.engine().orders().dryRun().edit(form.order().id(), entered, "preview"));
      String effect = effect(quote, after);
      var lines = new EditLines(form, quote);
      Instant deadline = after.hasPendingEdit() ? after.expiresAt() : null;
      Html receipt =
          tag(
              "div",
              Map.of("class", "draft effect"),
              lines.render(),
              tag("p", effect, deadline == null ? null : lines.deadline(deadline)));
      return action(
              fields, Html.hidden(Map.of(PageContext.DIFFERENCE, quote.difference().amount())))
          .withReview(
              new Review(lines.text() + ". " + effect, context.isFromBrowser(), null, receipt))
          .paying(context.translate(Message.EDIT_DIFFERENCE_OF, context.format(quote.difference())))
          .withEngineReplay();
    } catch (InvalidInputException invalid) {
      problem = invalid;
    } catch (InvalidArgumentException invalid) {
      problem = new InvalidInputException(context.describe(invalid));
    }
    Preview<Edit> trial =
        Preview.of(
            form.engine().orders().quoteEdit(form.order().id(), fields.rates().smallestEdit()));
    return action(fields, List.of())
        .withReview(new Review("", context.isFromBrowser(), problem, null))
        .withEngineReplay()
        .offeredIf(trial, context);
  }

  private <T> T accepted(Outcome<T> outcome) {
    Preview<T> preview = Preview.of(outcome);
    return preview
        .result()
        .orElseThrow(() -> new InvalidInputException(preview.refusal(form.context())));
  }

  private String effect(Edit quote, Order after) {
    PageContext context = form.context();
    Money released = form.preview().released(after);
    if (after.hasPendingEdit()) {
      return context.translate(Message.EDIT_TO_PAY, context.format(after.toPay()));
    } else if (released.isPositive()) {
      Money toBalance = form.order().heldFromBalance().minus(after.heldFromBalance());
      return context.translate(
          Message.EDIT_REFUNDS,
          RefundDestination.payout(
              context, toBalance, released.minus(toBalance), Money.ZERO, Money.ZERO));
    } else if (after.status() == OrderStatus.PLACED) {
      return context.translate(Message.CORRECT_DUE, context.format(after.toPay()));
    }
    return quote.difference().isPositive()
        ? context.translate(Message.EDIT_DEBITS, context.format(quote.difference()))
        : context.translate(Message.EDIT_MOVES_NO_MONEY);
  }

  private PreparedAction action(EditForm fields, List<Html> difference) {
    return new PreparedAction(
        form.target(), tag("div", fields.render(), difference), () -> run(fields));
  }

  private Outcome<ActionResult> run(EditForm fields) {
    PageContext context = form.context();
    NewEdit edit = fields.entered();
    if (!context.parameter(PageContext.DIFFERENCE).isEmpty()) {
      edit = edit.expectDifference(Money.of(context.number(PageContext.DIFFERENCE)));
    }
    return ActionResult.from(
        form.keyedOrders().edit(form.order().id(), edit, context.keyOrNew()), this::result);
  }

  private ActionResult result(Order after) {
    if (after.hasPendingEdit()) {
      return ActionResult.of(ActionResultType.EDIT_PENDING, after.toPay().amount());
    }
    return refunding(
        ActionResult.of(ActionResultType.EDITED)
            .withDetail(
                form.context().translate(Message.ITEMS_NOW, DisplayedItems.remaining(after))),
        after);
  }

  private ActionResult refunding(ActionResult result, Order after) {
    Money credited = form.order().heldFromBalance().minus(after.heldFromBalance());
    Money sent = form.order().heldFromProviders().minus(after.heldFromProviders());
    return form.withDebts(
        form.withPending(result, sent).withNotice(Message.REFUND_CREDITED, credited));
  }

  public PreparedAction drop() {
    PageContext context = form.context();
    Order order = form.order();
    List<Html> edit =
        form.engine().orders().details(order.id()).orElseThrow().edits().stream()
            .filter(each -> each.state() == Edit.State.PENDING)
            .map(each -> new EditLines(form, each).render())
            .toList();
    return new PreparedAction(
            form.target(),
            tag("div", edit, form.html().hint(Message.DROP_EDIT_HINT), form.html().note()),
            () ->
                form.orders()
                    .dropEdit(order.id())
                    .map(after -> refunding(ActionResult.of(ActionResultType.EDIT_DROPPED), after)))
        .offeredIf(order.hasPendingEdit(), context.translate(Message.NO_EFFECT));
  }
}
