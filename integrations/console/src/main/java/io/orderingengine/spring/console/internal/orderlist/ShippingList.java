package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the orders awaiting shipment, with checkboxes for a bulk shipment. Submitting the selection
 * changes no data: it is a GET request that opens a confirmation page.
 */
record ShippingList(OrderingEngine engine, LocalizedHtml html) {

  private static final String SELECTED = "order-";
  private static final String PAGE = "page";
  private static final int MAX_SELECTED = 200;

  /** Returns the selected orders in their current state. */
  static List<Order> selected(OrderingEngine engine, PageContext context) {
    Stream<String> ids =
        context.parameter(PAGE).isEmpty()
            ? context.parameters().keySet().stream()
                .filter(name -> name.startsWith(SELECTED))
                .map(name -> name.substring(SELECTED.length()))
            : Stream.of(context.parameter(PAGE).split("_", -1));
    return ids.distinct()
        .limit(MAX_SELECTED)
        .flatMap(id -> engine.orders().find(id(context, id)).stream())
        .toList();
  }

  private static OrderId id(PageContext context, String text) {
    try {
      return OrderId.of(Long.parseLong(text));
    } catch (NumberFormatException damaged) {
      throw new InvalidInputException(context.translate(Message.DAMAGED_FORM));
    }
  }

  /** Lists the units that are left to ship, one option per line. */
  static Html items(Order order) {
    return tag(
        "div", OptionUnits.linesToShip(order).stream().map(line -> tag("div", line)).toList());
  }

  /**
   * Renders one page of the list.
   *
   * @param all the search result for the whole list, used to show the total number of orders. If
   *     the result is truncated, the number is followed by "+".
   * @param hasWaiting whether to link to the orders that wait for stock
   */
  Html of(List<Order> orders, OrderSearchResult all, boolean hasWaiting) {
    PageContext context = html.context();
    String count = context.translate(Message.TO_SHIP_COUNT, all.orders().size());
    Map<String, String> filter = context.parameters(OrderListFilter.FIELDS);
    return tag(
        "form",
        Map.of("action", "act"),
        Html.hidden(Map.of("do", BulkType.SHIP.code)),
        tag(
            "p",
            Map.of("class", "links count"),
            tag("b", all.next() == null ? count : count + "+"),
            orders.isEmpty() ? null : slips(),
            hasWaiting
                ? html.link(
                    Addresses.of("orders", filter, "state", Addresses.WAITING_STATE),
                    Message.WAITING_FOR_STOCK)
                : null),
        html.table(
            List.of(
                Message.ORDER,
                Message.CREATED,
                Message.CUSTOMER,
                Message.LEFT_TO_SHIP,
                Message.CHANGE),
            orders.stream().map(this::row).toList()),
        context.mayTake(BulkType.SHIP.code) && !orders.isEmpty() ? buttons(orders) : null);
  }

  private Html slips() {
    String url =
        Addresses.of(Addresses.PACKING_SLIPS, html.context().parameters(OrderListFilter.FIELDS));
    return tag(
        "a", Map.of("class", "act", "href", url), html.context().translate(Message.PACKING_SLIPS));
  }

  private List<@Nullable Object> row(Order order) {
    Html box =
        tag(
            "input",
            Map.of(
                "type",
                "checkbox",
                "name",
                SELECTED + order.id(),
                "aria-label",
                html.context().translate(Message.SELECT_ORDER, order.id())));
    return Arrays.asList(
        tag(
            "span",
            Map.of("class", "selection"),
            html.context().mayTake(BulkType.SHIP.code) ? box : null,
            Links.to(order.id())),
        order.createdAt(),
        Links.toCustomer(engine, order),
        items(order),
        html.actionLink("ship", Message.SHIP, order, Map.of("list", true)));
  }

  private Html buttons(List<Order> orders) {
    PageContext context = html.context();
    String ids = orders.stream().map(order -> "" + order.id()).collect(Collectors.joining("_"));
    return tag(
        "p",
        Map.of("class", "buttons"),
        tag("button", context.translate(Message.SHIP_SELECTED)),
        tag("button", Map.of("name", PAGE, "value", ids), context.translate(Message.SHIP_PAGE)));
  }
}
