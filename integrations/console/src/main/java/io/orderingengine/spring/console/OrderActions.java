package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Optional;
import java.util.function.Supplier;

/** Prepares the actions that cancel an order, accept it unpaid, or waive its amount due. */
record OrderActions(OrderingEngine engine) {

  PreparedAction cancel(PageContext context) {
    var form = OrderForm.read(engine, context);
    OrderId id = form.order().id();
    return cancellation(
            form,
            form.preview().cancel(),
            Html.NOTHING,
            () -> RestockField.apply(context, form.keyedOrders()).cancel(id, context.keyOrNew()))
        .withEngineReplay();
  }

  PreparedAction returnUnpaid(PageContext context) {
    var form = OrderForm.read(engine, context);
    return cancellation(
        form,
        form.preview().returnUnpaid(),
        Html.NOTHING,
        () -> RestockField.apply(context, form.orders()).returnUnpaid(form.order().id()));
  }

  PreparedAction returnAllUnpaid(PageContext context) {
    var form = OrderForm.read(engine, context);
    return cancellation(
        form,
        form.preview().returnAllUnpaid(),
        Html.note("review", context.translate(Message.RETURN_ALL_HINT)),
        () -> RestockField.apply(context, form.orders()).returnAllUnpaid(form.order().id()));
  }

  private PreparedAction cancellation(
      OrderForm form, Optional<Order> preview, Html warning, Supplier<Outcome<Order>> command) {
    PageContext context = form.context();
    String refund = context.format(preview.map(form.preview()::released).orElse(Money.ZERO));
    boolean tracksRefunds = engine.payments().tracksRefunds();
    Html inputs =
        tag(
            "div",
            form.items(),
            warning,
            Html.note("review", context.translate(Message.CANCEL_HINT, refund)),
            ShipmentActions.canRecordLeft(form.order())
                ? Html.note("review", context.translate(Message.REVERSED_ADVICE))
                : null,
            RestockField.render(form.html()));
    return new PreparedAction(
        form.target(),
        preview.isPresent() ? inputs : null,
        () ->
            ActionResult.from(
                command.get(),
                order ->
                    form.withPending(
                            ActionResult.of(order, tracksRefunds), form.order().heldFromProviders())
                        .withNotice(
                            Message.REFUND_CREDITED,
                            form.order().heldFromBalance().minus(order.heldFromBalance()))
                        .withDetail(refund)));
  }

  PreparedAction acceptUnpaid(PageContext context) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    return new PreparedAction(
        form.target(),
        form.preview().acceptUnpaid().isPresent()
            ? tag("div", form.items(), form.html().hint(Message.ACCEPT_UNPAID_HINT))
            : null,
        () ->
            form.orders()
                .acceptUnpaid(order.id())
                .map(after -> ActionResult.fromVersions(order, after)));
  }

  PreparedAction waive(PageContext context) {
    var form = OrderForm.read(engine, context);
    Html inputs =
        form.preview()
            .waive()
            .map(waiver -> context.translate(Message.WAIVE_HINT, context.format(waiver.deducted())))
            .map(hint -> tag("div", form.items(), Html.note("review", hint)))
            .orElse(null);
    return new PreparedAction(
            form.target(),
            inputs,
            () ->
                ActionResult.from(
                    form.keyedOrders().waive(form.order().id(), context.keyOrNew()),
                    waiver -> ActionResult.of(ActionResultType.WAIVED, waiver.deducted().amount())))
        .withEngineReplay();
  }
}
