package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Refunds all the money of whole orders. Their units stay reserved. */
record BulkRefund(OrderingEngine engine, Clock clock, PageContext context) implements BulkCommand {
  private static final Set<OrderState> STATES =
      Set.of(
          OrderState.AWAITING_SHIPMENT,
          OrderState.ON_HOLD,
          OrderState.SHIPPED,
          OrderState.REFUNDED);

  @Override
  public OrderSearchResult select() {
    return new WholeOrders(engine, clock, context).find(STATES, OrderStates::offersRefund);
  }

  @Override
  public BulkReview review(OrderSearchResult selected) {
    return new WholeOrders(engine, clock, context)
        .review(
            selected,
            Map.of(),
            Order::refundableAmount,
            Message.REFUND_ORDERS_HINT,
            List.of(new LocalizedHtml(context).note()));
  }

  /** Refuses a restricted waiver. The review lists no debts, but a script can name any order. */
  @Override
  public Predicate<DisplayedOrder> admission(Collection<DisplayedOrder> remaining) {
    return order -> !order.isRestrictedWaiver(engine, context);
  }

  @Override
  public void run(List<DisplayedOrder> orders, BulkStep step) {
    step.callEach(orders, this::run);
  }

  private Outcome<ActionResult> run(Orders orders, DisplayedOrder shown, String key) {
    return orders.refundGoodwill(shown.id(), shown.refund(), key).map(ActionResult::of);
  }

  @Override
  public boolean isAlreadyDone(Order order) {
    return order.status() == OrderStatus.CANCELLED
        || order.refundedAmount().equals(order.paymentAmount());
  }

  @Override
  public String list() {
    return OrderListFilter.address(context);
  }
}
