package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Clock;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Refunds the units of one option or product in many orders. */
final class BulkUnitRefund implements BulkCommand {
  private static final Set<OrderState> RECALLABLE =
      EnumSet.complementOf(
          EnumSet.of(OrderState.CANCELLED, OrderState.EXPIRED, OrderState.TOPPED_UP));

  private final OrderingEngine engine;
  private final PageContext context;
  private final OrderListFilter filter;

  /** The review's units, which are read once, because a product can gain options. */
  private @Nullable UnitRefund units;

  BulkUnitRefund(OrderingEngine engine, Clock clock, PageContext context) {
    this.engine = engine;
    this.context = context;
    filter = OrderListFilter.forRefunds(engine, context, clock);
  }

  @Override
  public OrderSearchResult select() {
    UnitRefund chosen = units();
    Predicate<Order> hasUnits = order -> !chosen.unitsOf(order).isEmpty();
    Set<OrderState> states = chosen.scope() == UnitScope.ALL ? RECALLABLE : OrderStates.CANCELLABLE;
    int existing =
        chosen.scope() == UnitScope.MISSING ? chosen.shortOrders().size() : Integer.MAX_VALUE;
    return filter.find(
        states, hasUnits, existing, BulkAction.MAX_ORDERS, BulkAction.SEARCH_TIME_LIMIT);
  }

  @Override
  public BulkReview review(OrderSearchResult selected) {
    return new UnitRefundReview(engine, new LocalizedHtml(context), filter, units()).of(selected);
  }

  /**
   * Refuses an order whose missing units have turned up, and a fee that is a restricted waiver,
   * which only a script or another process can send.
   */
  @Override
  public Predicate<DisplayedOrder> admission(Collection<DisplayedOrder> remaining) {
    remaining.forEach(this::refund);
    if (remaining.isEmpty()) {
      return order -> true;
    }
    UnitRefund now = UnitRefund.submitted(context).withMissing(engine);
    return order ->
        !isFilled(order, now)
            && !(fee(refund(order)).isPositive() && order.isRestrictedWaiver(engine, context));
  }

  /** Returns false for a changed order, which this form may have refunded; its key then decides. */
  private boolean isFilled(DisplayedOrder shown, UnitRefund now) {
    return refund(shown).items().stream()
            .anyMatch(item -> item.quantity() > now.limit(shown.id(), item.optionId()))
        && engine
            .orders()
            .find(shown.id())
            .filter(order -> order.version() == shown.version())
            .isPresent();
  }

  @Override
  public void run(List<DisplayedOrder> orders, BulkStep step) {
    step.callEach(orders, this::run);
  }

  private Outcome<ActionResult> run(Orders orders, DisplayedOrder shown, String key) {
    return orders.grantRefund(shown.id(), refund(shown), key).map(ActionResult::of);
  }

  private NewRefund refund(DisplayedOrder order) {
    return UnitRefund.submitted(context).decode(order, context);
  }

  private static Money fee(NewRefund refund) {
    return Objects.requireNonNull(refund.fee());
  }

  @Override
  public boolean isAlreadyDone(Order order) {
    return new UnitRefund(UnitRefund.submitted(context).options(), UnitScope.ALL, Map.of())
        .unitsOf(order)
        .isEmpty();
  }

  @Override
  public Map<String, String> choices() {
    return UnitScope.of(context) == UnitScope.MISSING
        ? context.parameters(UnitRefund.OPTIONS, UnitScope.FIELD)
        : context.parameters(UnitRefund.OPTIONS, UnitScope.FIELD, RestockField.FIELD);
  }

  @Override
  public String list() {
    return OrderListFilter.address(context);
  }

  private UnitRefund units() {
    if (units == null) {
      if (!filter.hasGoods()) {
        throw new InvalidInputException(context.translate(Message.NO_GOODS));
      }
      units = UnitRefund.of(filter.options(), context).withMissing(engine);
    }
    return units;
  }
}
