package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RefundDestination;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.function.Supplier;

/** Prepares the actions that cancel an order, or accept it unpaid. */
public record OrderActions(OrderingEngine engine) {
  private static final String DAYS = "days";

  public PreparedAction cancel(PageContext context) {
    var form = OrderForm.read(engine, context);
    OrderId id = form.order().id();
    return cancellation(
            form,
            form.preview().cancel(),
            Html.NOTHING,
            () -> view(form, form.keyedOrders()).cancel(id, context.keyOrNew()))
        .withEngineReplay();
  }

  public PreparedAction returnUnpaid(PageContext context) {
    var form = OrderForm.read(engine, context);
    refuseInPlaceOf("cancel", form.preview()::cancel, context);
    return cancellation(
        form,
        form.preview().returnUnpaid(),
        Html.NOTHING,
        () -> view(form, form.orders()).returnUnpaid(form.order().id()));
  }

  public PreparedAction returnAllUnpaid(PageContext context) {
    var form = OrderForm.read(engine, context);
    refuseInPlaceOf("cancel", form.preview()::cancel, context);
    refuseInPlaceOf("take-back", form.preview()::returnUnpaid, context);
    return cancellation(
        form,
        form.preview().returnAllUnpaid(),
        Html.note("review", context.translate(Message.RETURN_ALL_HINT)),
        () -> view(form, form.orders()).returnAllUnpaid(form.order().id()));
  }

  /** Refuses the request if a narrower action would cancel the order too, and is hidden. */
  private static void refuseInPlaceOf(
      String code, Supplier<Preview<Order>> narrower, PageContext context) {
    if (context.rules().isHidden(code) && narrower.get().isOffered()) {
      context.requireNotHidden(code);
    }
  }

  private static Orders view(OrderForm form, Orders orders) {
    return form.refundingAsChosen(RestockField.apply(form.context(), orders));
  }

  private PreparedAction cancellation(
      OrderForm form, Preview<Order> preview, Html warning, Supplier<Outcome<Order>> command) {
    PageContext context = form.context();
    Order previewed = preview.result().orElse(form.order());
    Money refund = form.preview().released(previewed);
    Money credited = credited(form, previewed);
    boolean needsReview =
        context.isFromBrowser() && RefundDestination.isCredit(context) && form.offersStoreCredit();
    Html inputs =
        tag(
            "div",
            form.items(),
            warning,
            refundInputs(form, refund),
            OrderStates.isStoppedByReversal(form.order())
                ? Html.note("review", context.translate(Message.REVERSED_ADVICE))
                : null,
            RestockField.render(form.html()),
            form.html().note());
    return new PreparedAction(
            form.target(),
            inputs,
            () -> ActionResult.from(command.get(), after -> result(form, after)))
        .withReview(
            needsReview
                ? Review.required(
                    RefundDestination.CREDIT.describe(context, credited, refund.minus(credited)))
                : Review.NONE)
        .paying(
            RefundDestination.payout(
                context, credited, refund.minus(credited), Money.ZERO, Money.ZERO))
        .offeredIf(preview, context);
  }

  /** Renders a cancellation's refund. The button says where the chosen destination sends it. */
  private static Html refundInputs(OrderForm form, Money refund) {
    PageContext context = form.context();
    return tag(
        "div",
        Html.note("review", context.translate(Message.CANCEL_HINT, context.format(refund))),
        form.offersStoreCredit() ? RefundDestination.render(form.html()) : null);
  }

  /** Returns the part of a cancellation's refund that goes to the customer's balance. */
  private static Money credited(OrderForm form, Order after) {
    return RefundDestination.chosen(form.context()) == RefundDestination.CREDIT
        ? form.preview().released(after)
        : form.order().heldFromBalance().minus(after.heldFromBalance());
  }

  private static ActionResult result(OrderForm form, Order after) {
    Money refund = form.preview().released(after);
    Money credited = credited(form, after);
    return form.withDebts(
        form.withPending(ActionResult.of(ActionResultType.CANCELLED), refund.minus(credited))
            .withNotice(Message.REFUND_CREDITED, credited)
            .withDetail(form.context().format(refund)));
  }

  public PreparedAction acceptUnpaid(PageContext context) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    return new PreparedAction(
            form.target(),
            tag(
                "div",
                form.items(),
                form.html().hint(Message.ACCEPT_UNPAID_HINT),
                form.html().field(DAYS, Message.TERM_DAYS, ""),
                form.html().hint(Message.TERM_HINT)),
            () -> accept(form).map(after -> ActionResult.fromVersions(order, after)))
        .offeredIf(form.preview().acceptUnpaid(), context);
  }

  private static Outcome<Order> accept(OrderForm form) {
    String days = form.context().parameter(DAYS);
    Orders orders = form.orders();
    if (days.isEmpty()) {
      return orders.acceptUnpaid(form.order().id());
    }
    try {
      return orders.acceptOnTerms(form.order().id(), Integer.parseInt(days));
    } catch (NumberFormatException | InvalidArgumentException invalid) {
      throw new InvalidInputException(DAYS, form.context().translate(Message.TERM_INVALID));
    }
  }
}
