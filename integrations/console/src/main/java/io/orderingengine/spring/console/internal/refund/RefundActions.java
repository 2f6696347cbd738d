package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RefundDestination;
import io.orderingengine.spring.console.internal.orderaction.AmountDueActions;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prepares the actions that refund an amount, or the units, reductions and fee of an order. */
public record RefundActions(OrderingEngine engine) {

  public PreparedAction refund(PageContext context) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    Html inputs =
        tag(
            "div",
            form.items(),
            form.html().field("amount", Message.AMOUNT, ""),
            form.html().hint(Message.UP_TO, context.format(order.refundableAmount())),
            warning(form),
            form.html().hint(Message.REFUND_HINT));
    Function<Orders, Outcome<Refund>> command =
        orders -> orders.refundGoodwill(order.id(), amount(form), context.keyOrNew());
    return reviewed(confirmation(form, inputs, command), form, command, Optional::empty)
        .offeredIf(OrderStates.offersRefund(order), context.translate(Message.NOTHING_TO_REFUND));
  }

  /** Reads the amount. A script can refund an invoice, which waives that amount. */
  private static Money amount(OrderForm form) {
    Money amount = form.context().positiveAmount("amount");
    if (OrderStates.wouldWaive(form.order())) {
      form.context().requireNotHidden("waive");
    }
    if (form.order().status() == OrderStatus.PLACED) {
      new AmountDueActions(form)
          .requireWithinLimit(Collections.min(List.of(amount, form.order().toPay())));
    }
    return amount;
  }

  public PreparedAction refundItems(PageContext context) {
    var form = OrderForm.read(engine, context);
    var refund = new RefundForm(form);
    PreparedAction action =
        reviewed(
            confirmation(form, tag("div", refund.render(), warning(form)), refund::run),
            form,
            refund::run,
            refund::quote);
    return refund.isOffered() ? action : action.refused(refund.refusal());
  }

  /** Completes a refund's form with the destination and the note. */
  private PreparedAction confirmation(
      OrderForm form, Html inputs, Function<Orders, Outcome<Refund>> command) {
    Html fields =
        tag(
            "div",
            inputs,
            form.offersStoreCredit() ? RefundDestination.render(form.html()) : null,
            form.html().note());

    return new PreparedAction(
            form.target(),
            fields,
            () ->
                ActionResult.from(
                    command.apply(form.refundingAsChosen(form.keyedOrders())),
                    refund ->
                        form.withPending(
                            form.withDebts(result(form.order(), refund)), throughProvider(refund))))
        .withEngineReplay();
  }

  /**
   * Adds the receipt of the entered refund, or why it is not possible. An operator must see that
   * first, and a script too if the refund is store credit.
   *
   * @param quote returns the refund's credit note, if that can be known beforehand
   */
  private PreparedAction reviewed(
      PreparedAction action,
      OrderForm form,
      Function<Orders, Outcome<Refund>> command,
      Supplier<Optional<CreditNote>> quote) {
    PageContext context = form.context();

    InvalidInputException problem;
    try {
      Preview<Refund> preview =
          Preview.of(command.apply(form.refundingAsChosen(engine.orders().dryRun())));
      Refund refund =
          preview
              .result()
              .orElseThrow(() -> new InvalidInputException("amount", preview.refusal(context)));
      Money sent = throughProvider(refund);
      String destination =
          RefundDestination.chosen(context).describe(context, refund.toBalance(), sent);
      boolean isRequired = context.isFromBrowser() || RefundDestination.isCredit(context);
      String total = context.translate(Message.REFUND_SUM, context.format(refund.amount()));
      Html receipt = new ReceiptCreditNotes(form).draft(refund.amount(), quote.get().orElse(null));
      return action
          .withReview(new Review(total + " " + destination, isRequired, null, receipt))
          .paying(
              RefundDestination.payout(
                  context, refund.toBalance(), sent, refund.deducted(), refund.alreadyReturned()));
    } catch (InvalidInputException invalid) {
      problem = invalid;
    } catch (InvalidArgumentException invalid) {
      problem = new InvalidInputException(context.describe(invalid));
    }
    return action.withReview(new Review("", context.isFromBrowser(), problem, null));
  }

  /** Describes a refund. Refunding the last unit of an unpaid order can cancel that order. */
  private ActionResult result(Order before, Refund refund) {
    ActionResult result = ActionResult.of(refund);
    return before.payment().paidAt() == null && isCancelled(before)
        ? result
            .withType(ActionResultType.REFUND_CANCELLED)
            .withNotice(Message.REFUND_CREDITED, refund.toBalance())
        : result;
  }

  private boolean isCancelled(Order order) {
    return PreparedAction.afterCommit(
            () -> engine.orders().find(order.id()), Optional.<Order>empty())
        .filter(after -> after.status() == OrderStatus.CANCELLED)
        .isPresent();
  }

  private static Money throughProvider(Refund refund) {
    return refund
        .amount()
        .minus(refund.toBalance())
        .minus(refund.deducted())
        .minus(refund.alreadyReturned());
  }

  /**
   * Returns a warning if the customer might receive less than the full refund, or null otherwise.
   */
  private static @Nullable Html warning(OrderForm form) {
    PageContext context = form.context();
    Order order = form.order();
    if (order.toPay().isPositive()) {
      return Html.note(
          "review", context.translate(Message.REFUND_LOWERS_DUE, context.format(order.toPay())));
    }
    return form.preview()
        .refundRest()
        .filter(refund -> refund.alreadyReturned().isPositive())
        .map(refund -> context.format(refund.amount().minus(refund.alreadyReturned())))
        .map(held -> Html.note("review", context.translate(Message.REFUND_COVERS_RETURNED, held)))
        .orElse(null);
  }
}
