package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prepares the actions that place and release an order's holds. */
public record HoldActions(OrderForm form) {
  public static final String HOLD = "hold";
  public static final String RELEASE = "release";

  private static final String NAME = "name";

  /** Renders each hold with its link. A shipped order's holds would stop a later exchange. */
  public List<Html> notices() {
    return releasable().stream().map(this::notice).toList();
  }

  private List<String> releasable() {
    return form.order().status() == OrderStatus.CANCELLED ? List.of() : form.order().holds();
  }

  private Html notice(String name) {
    return Html.note(
        "review hold",
        Arrays.asList(
            tag("span", form.context().translate(Message.HELD_BY, name)),
            form.html().actionLink(RELEASE, Message.RELEASE, form.order(), Map.of(NAME, name))));
  }

  public PreparedAction hold() {
    LocalizedHtml html = form.html();
    Html inputs =
        tag(
            "div",
            form.items(),
            html.hint(Message.HOLD_HINT),
            html.field(NAME, Message.HOLD_NAME, ""),
            html.note());
    return new PreparedAction(form.target(), inputs, () -> run(Orders::hold))
        .offeredIf(form.preview().hold(), form.context());
  }

  public PreparedAction release() {
    PageContext context = form.context();
    Html inputs =
        tag(
            "div",
            Html.hidden(Map.of(NAME, name())),
            Html.note("review", context.translate(Message.RELEASE_HINT, name())),
            form.html().note());
    return new PreparedAction(form.target(), inputs, () -> run(Orders::releaseHold))
        .offeredIf(releasable().contains(name()), context.translate(Message.NO_EFFECT));
  }

  /** Reads "Fraud review" as {@code fraud-review}. */
  private String name() {
    return form.context().parameter(NAME).toLowerCase(Locale.ROOT).replace(' ', '-');
  }

  private interface Change {
    Outcome<Order> apply(Orders orders, OrderId id, String name);
  }

  private Outcome<ActionResult> run(Change change) {
    Orders orders = form.orders();
    try {
      return change
          .apply(orders, form.order().id(), name())
          .map(after -> ActionResult.fromVersions(form.order(), after).withDetail(name()));
    } catch (InvalidArgumentException invalid) {
      throw new InvalidInputException(NAME, form.context().translate(Message.HOLD_NAME_INVALID));
    }
  }
}
