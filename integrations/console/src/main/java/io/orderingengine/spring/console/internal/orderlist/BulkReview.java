package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a bulk action's confirmation page shows.
 *
 * @param shown the orders that the action will change
 * @param leftOut the orders that an operator would expect among them, each with the reason why not
 * @param next the request that continues the search, or null if it is complete
 * @param fields the form's further hidden fields
 */
record BulkReview(
    List<DisplayedOrder> shown,
    Html table,
    Map<Order, Message> leftOut,
    @Nullable PageRequest next,
    Map<String, String> fields,
    Parts parts) {
  static final int MAX_LISTED = 50;

  /**
   * The parts of the page that belong to one action.
   *
   * @param choice stands above the totals
   * @param advice stands between the totals and the form
   * @param inputs the form's visible fields
   */
  record Parts(@Nullable Html choice, Message hint, @Nullable Html advice, List<Html> inputs) {}

  /** Renders the first orders as a table, and counts the others. */
  static Html firstOf(LocalizedHtml html, List<Order> orders, Function<List<Order>, Html> table) {
    int unlisted = orders.size() - MAX_LISTED;
    return tag(
        "div",
        table.apply(orders.stream().limit(MAX_LISTED).toList()),
        unlisted > 0 ? html.hint(Message.AND_MORE, unlisted) : null);
  }

  /** Renders the first rows, and folds the others away, which a browser then need not lay out. */
  static Html folded(LocalizedHtml html, List<Message> columns, List<List<@Nullable Object>> rows) {
    int listed = Math.min(rows.size(), MAX_LISTED);
    return tag(
        "div",
        html.table(columns, rows.subList(0, listed)),
        listed == rows.size()
            ? null
            : tag(
                "details",
                tag("summary", html.context().translate(Message.AND_MORE, rows.size() - listed)),
                html.table(columns, rows.subList(listed, rows.size()))));
  }

  /** Returns the form's state, in which the orders that are left out already count as skipped. */
  Map<String, Object> state() {
    Map<String, Object> state = new HashMap<>(fields);
    if (!leftOut.isEmpty()) {
      state.put(
          "skipped",
          DisplayedOrder.encode(
              leftOut.keySet().stream()
                  .map(order -> DisplayedOrder.of(order, Money.ZERO))
                  .toList()));
    }
    return state;
  }

  @Nullable Html leftOut(OrderingEngine engine, LocalizedHtml html) {
    ListedStates states = ListedStates.of(engine, List.copyOf(leftOut.keySet()));
    List<List<@Nullable Object>> rows = new ArrayList<>();
    leftOut.forEach(
        (order, reason) ->
            rows.add(
                Arrays.asList(Links.to(order.id()), states.state(html.context(), order), reason)));
    return rows.isEmpty()
        ? null
        : tag(
            "div",
            tag("h3", html.context().translate(Message.LEFT_OUT, rows.size())),
            folded(html, List.of(Message.ORDER, Message.STATUS, Message.REASON), rows));
  }
}
