package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ReturnedItem.Origin;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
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

  PreparedAction refund(PageContext context) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    Html inputs =
        tag(
            "div",
            form.items(),
            form.html()
                .field("amount", Message.AMOUNT, context.money().plain(order.refundableAmount())),
            warning(form),
            form.html().hint(Message.REFUND_HINT));
    return confirmation(
        form,
        offersRefund(order) ? inputs : null,
        () ->
            form.keyedOrders()
                .refund(order.id(), context.positiveAmount("amount"), context.keyOrNew()));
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
                form.order().items().stream()
                    .flatMap(item -> rows(html, item, items.price(item, context)))
                    .toList()),
            html.hint(Message.REFUND_ITEMS_HINT),
            form.order().status() == OrderStatus.PLACED
                ? html.hint(Message.REFUND_MAY_CANCEL)
                : null,
            warning(form),
            RestockField.render(html),
            html.note());
    return confirmation(
        form,
        form.preview().refundAnItem().isPresent() ? inputs : null,
        () ->
            form.keyedOrders()
                .withReason(context.reason(context.note()))
                .refundItems(form.order().id(), entered(form), context.keyOrNew()));
  }

  private PreparedAction confirmation(
      OrderForm form, @Nullable Html inputs, Supplier<Outcome<Refund>> command) {
    boolean tracksRefunds = engine.payments().tracksRefunds();
    return new PreparedAction(
            form.target(),
            inputs,
            () ->
                ActionResult.from(
                    command.get(),
                    refund ->
                        form.withPending(
                            result(form.order(), refund, tracksRefunds), throughProvider(refund))))
        .withEngineReplay();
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

  /**
   * Returns the form rows for an item. A partly shipped item has one row for shipped units and one
   * for unshipped units, because the refund must specify which units it covers.
   */
  private static Stream<List<Object>> rows(LocalizedHtml html, OrderItem item, Object price) {
    return Stream.of(Origin.values())
        .filter(origin -> units(item, origin) > 0)
        .map(
            origin -> {
              String name =
                  html.context()
                      .translate(
                          origin == Origin.FROM_CUSTOMER
                              ? Message.ITEM_SHIPPED
                              : Message.ITEM_NOT_SHIPPED,
                          OrderDetails.name(item));
              long units = units(item, origin);
              return List.of(name, price, units, html.units(field(item, origin), name, 0, units));
            });
  }

  private static long units(OrderItem item, Origin origin) {
    return origin == Origin.NEVER_SHIPPED
        ? item.toShip()
        : item.quantity() - item.refunded() - item.toShip();
  }

  private static String field(OrderItem item, Origin origin) {
    return (origin == Origin.FROM_CUSTOMER ? "shipped-" : "unshipped-") + item.id();
  }

  private static List<ReturnedItem> entered(OrderForm form) {
    PageContext context = form.context();
    List<ReturnedItem> items = new ArrayList<>();
    for (OrderItem item : form.order().items()) {
      for (Origin origin : Origin.values()) {
        long units = context.quantityOrZero(field(item, origin));
        if (units > 0) {
          items.add(
              new ReturnedItem(
                  item.optionId(), units, RestockField.isChosen(context), Money.ZERO, origin));
        }
      }
    }
    if (items.isEmpty()) {
      throw new InvalidInputException(context.translate(Message.NO_UNITS));
    }
    return items;
  }
}
