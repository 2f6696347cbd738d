package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Selects and reviews the orders of an action that takes all of each order's money. */
record WholeOrders(OrderingEngine engine, Clock clock, PageContext context) {
  private static final List<Message> COLUMNS =
      List.of(Message.ORDER, Message.CUSTOMER, Message.STATUS, Message.ITEMS, Message.REFUND);

  OrderSearchResult find(Set<OrderState> states, Predicate<Order> isEligible) {
    if (!filter().isNarrow()) {
      throw new InvalidInputException(context.translate(Message.NO_SUBJECT));
    }
    return filter().find(states, isEligible, BulkAction.MAX_ORDERS, BulkAction.SEARCH_TIME_LIMIT);
  }

  /**
   * Reviews the selected orders that are not left out.
   *
   * @param refund uses the order's own amounts, because thousands of dry runs would take too long
   */
  BulkReview review(
      OrderSearchResult selected,
      Map<Order, Message> leftOut,
      Function<Order, Money> refund,
      Message hint,
      List<Html> inputs) {
    var html = new LocalizedHtml(context);
    List<Order> orders =
        selected.orders().stream().filter(order -> !leftOut.containsKey(order)).toList();
    Html alternative =
        filter().hasGoods()
            ? UnitScope.suggested(engine, filter())
                .link(html, context.parameters(OrderListFilter.FIELDS))
            : null;
    return new BulkReview(
        orders.stream().map(order -> DisplayedOrder.of(order, refund.apply(order))).toList(),
        BulkReview.firstOf(html, orders, listed -> table(listed, refund)),
        leftOut,
        selected.next(),
        Map.of(),
        new BulkReview.Parts(
            null, hint, alternative == null ? null : tag("p", alternative), inputs));
  }

  private Html table(List<Order> orders, Function<Order, Money> refund) {
    ListedStates states = ListedStates.of(engine, orders);
    return new LocalizedHtml(context)
        .table(
            COLUMNS,
            orders.stream()
                .map(
                    order ->
                        List.of(
                            Links.to(order.id()),
                            Links.toCustomer(engine, order),
                            states.state(context, order),
                            DisplayedItems.remaining(order),
                            refund.apply(order)))
                .toList());
  }

  private OrderListFilter filter() {
    return OrderListFilter.forRefunds(engine, context, clock);
  }
}
