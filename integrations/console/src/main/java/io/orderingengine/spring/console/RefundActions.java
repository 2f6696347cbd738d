package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prepares the actions that refund an amount, or refund specific items of an order. */
record RefundActions(OrderingEngine engine) {

  /**
   * Returns whether to offer a refund. To only lower an amount due, operators waive it or write it
   * off.
   */
  static boolean offersRefund(Order order) {
    return order.status() == OrderStatus.PAID
        && order.refundableAmount().compareTo(order.toPay()) > 0;
  }

  /** Returns whether a refund of an amount forgives a debt, as a waiver does. */
  static boolean wouldWaive(Order order) {
    return order.toPay().isPositive() && !offersRefund(order);
  }

  PreparedAction refund(PageContext context) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    Html inputs =
        tag(
            "div",
            form.items(),
            form.html()
                .prefilled(
                    "amount", Message.AMOUNT, context.money().plain(order.refundableAmount())),
            warning(form),
            form.html().hint(Message.REFUND_HINT));
    return confirmation(
            form, inputs, orders -> orders.refund(order.id(), amount(form), context.keyOrNew()))
        .offeredIf(offersRefund(order), context.translate(Message.NOTHING_TO_REFUND));
  }

  /** Reads the amount. A script can refund an invoice, which waives that amount. */
  private static Money amount(OrderForm form) {
    Money amount = form.context().positiveAmount("amount");
    if (wouldWaive(form.order())) {
      form.context().requireNotHidden("waive");
    }
    if (form.order().status() == OrderStatus.PLACED) {
      new AmountDueActions(form)
          .requireWithinLimit(Collections.min(List.of(amount, form.order().toPay())));
    }
    return amount;
  }

  PreparedAction refundItems(PageContext context) {
    var form = OrderForm.read(engine, context);
    LocalizedHtml html = form.html();
    var items = DisplayedItems.of(engine, form.order());
    Html inputs =
        tag(
            "div",
            html.table(
                List.of(
                    Message.ITEM, Message.PRICE, Message.REFUNDABLE_UNITS, Message.UNITS_TO_REFUND),
                OptionUnits.remaining(form.order())
                    .map(
                        units ->
                            List.of(
                                units.label(context),
                                items.prices(units, context),
                                units.count(),
                                units.input(html)))
                    .toList()),
            html.hint(Message.REFUND_ITEMS_HINT),
            form.order().status() == OrderStatus.PLACED
                ? html.hint(Message.REFUND_MAY_CANCEL)
                : null,
            warning(form),
            RestockField.render(html));
    PreparedAction action =
        confirmation(
            form,
            inputs,
            orders -> orders.refundItems(form.order().id(), entered(form), context.keyOrNew()));
    return form.preview()
        .refundAnItem()
        .map(preview -> action.offeredIf(preview, context))
        .orElseGet(() -> action.refused(context.translate(Message.NO_UNITS_LEFT)));
  }

  /**
   * Completes a refund's form. Store credit takes effect only after the operator has seen its
   * preview.
   */
  private PreparedAction confirmation(
      OrderForm form, Html inputs, Function<Orders, Outcome<Refund>> command) {
    PageContext context = form.context();
    Function<Orders, Outcome<Refund>> chosen =
        orders -> command.apply(form.refundingAsChosen(orders));
    Html fields =
        tag(
            "div",
            inputs,
            form.offersStoreCredit() ? RefundDestination.render(form.html()) : null,
            form.html().note());
    boolean tracksRefunds = engine.payments().tracksRefunds();
    return new PreparedAction(
            form.target(),
            fields,
            () ->
                ActionResult.from(
                    chosen.apply(form.keyedOrders()),
                    refund ->
                        form.withPending(
                            result(form.order(), refund, tracksRefunds), throughProvider(refund))))
        .withReview(review(context, chosen))
        .withEngineReplay();
  }

  /** Describes where the entered refund goes, or why it is not possible. */
  private Review review(PageContext context, Function<Orders, Outcome<Refund>> command) {
    try {
      Preview<Refund> preview = Preview.of(engine.orders(), command);
      Refund refund =
          preview
              .result()
              .orElseThrow(() -> new InvalidInputException("amount", preview.refusal(context)));
      String text =
          RefundDestination.chosen(context)
              .describe(context, refund.toBalance(), throughProvider(refund));
      return RefundDestination.isCredit(context) ? Review.required(text) : Review.optional(text);
    } catch (InvalidInputException invalid) {
      return Review.failed(invalid);
    } catch (InvalidArgumentException invalid) {
      return Review.failed(new InvalidInputException(context.describe(invalid)));
    }
  }

  /** Describes a refund. Refunding the last unit of an unpaid order can cancel that order. */
  private ActionResult result(Order before, Refund refund, boolean tracksRefunds) {
    ActionResult result = ActionResult.of(refund, tracksRefunds);
    return before.payment().paidAt() == null && isCancelled(before)
        ? result
            .withType(ActionResultType.REFUND_CANCELLED)
            .withNotice(Message.REFUND_CREDITED, refund.toBalance())
        : result;
  }

  private boolean isCancelled(Order order) {
    try {
      return engine.orders().find(order.id()).orElse(order).status() == OrderStatus.CANCELLED;
    } catch (StoreException failure) {
      return false; // The command has succeeded, so this read must not fail the action.
    }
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

  private static List<ReturnedItem> entered(OrderForm form) {
    PageContext context = form.context();
    List<ReturnedItem> items =
        OptionUnits.all(form.order()).flatMap(units -> units.entered(context).stream()).toList();
    if (items.isEmpty()) {
      throw new InvalidInputException(context.translate(Message.NO_UNITS));
    }
    return items;
  }
}
