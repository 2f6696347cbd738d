package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Cancels whole orders. */
record BulkCancellation(OrderingEngine engine, Clock clock, PageContext context)
    implements BulkCommand {
  @Override
  public OrderSearchResult select() {
    return wholeOrders()
        .find(
            OrderStates.CANCELLABLE,
            order -> OrderStates.canCancel(order) || isPartlyShipped(order));
  }

  @Override
  public BulkReview review(OrderSearchResult selected) {
    var html = new LocalizedHtml(context);
    Map<Order, Message> leftOut = new LinkedHashMap<>();
    selected.orders().stream()
        .filter(BulkCancellation::isPartlyShipped)
        .forEach(order -> leftOut.put(order, Message.LEFT_OUT_PARTLY_SHIPPED));
    if (context.parameter("state").equals(OrderState.AWAITING_PAYMENT.name())) {
      selected.orders().stream()
          .filter(Order::hasPendingEdit)
          .forEach(order -> leftOut.put(order, Message.LEFT_OUT_EDIT_PENDING));
    }
    return wholeOrders()
        .review(
            selected,
            leftOut,
            OrderStates::heldForRefund,
            Message.CANCEL_ORDERS_HINT,
            List.of(RestockField.render(html), html.note()));
  }

  private static boolean isPartlyShipped(Order order) {
    return OrderStates.hasShippedUnits(order) && OrderStates.hasUnitsToShip(order);
  }

  @Override
  public void run(List<DisplayedOrder> orders, BulkStep step) {
    step.callEach(orders, this::run);
  }

  private Outcome<ActionResult> run(Orders orders, DisplayedOrder shown, String key) {
    return orders.cancel(shown.id(), key).map(order -> ActionResult.of(ActionResultType.CANCELLED));
  }

  @Override
  public boolean isAlreadyDone(Order order) {
    return order.status() == OrderStatus.CANCELLED;
  }

  @Override
  public Map<String, String> choices() {
    return context.parameters(RestockField.FIELD);
  }

  @Override
  public String list() {
    return OrderListFilter.address(context);
  }

  private WholeOrders wholeOrders() {
    return new WholeOrders(engine, clock, context);
  }
}
