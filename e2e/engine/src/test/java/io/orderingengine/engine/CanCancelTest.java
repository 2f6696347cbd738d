package io.orderingengine.engine;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares {@link Order#canCancel} with a real cancellation after every sequence of up to five
 * steps that move units. The explorer compares them after shorter sequences of all actions.
 */
class CanCancelTest {
  private static final int DEPTH = 5;

  private final TestShop shop = TestShop.open();
  private final Orders orders = shop.engine().orders();
  private final ProductOptionId mug = shop.product("Mug", 10, 1_000_000).id();
  private final Checkout cart = Checkout.by(shop.user("Ada", 1_000_000).id()).item(mug, 2);
  private final Set<OrderState> reached = EnumSet.noneOf(OrderState.class);
  private int undoneInvoices;

  private enum Step {
    PAY,
    ACCEPT_UNPAID,
    HOLD,
    SHIP_ONE,
    SHIP_REST,
    VOID_LAST_SHIPMENT,
    REFUND_ONE,
    EXCHANGE_ONE,
    RETURN_UNPAID,
    CANCEL
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @Test
  @Tag("everything")
  void predictsWhetherCancelEndsTheOrder() {
    explore(List.of());

    assertThat(reached)
        .isEqualTo(
            EnumSet.complementOf(
                EnumSet.of(OrderState.EXPIRED, OrderState.PAYMENT_REVERSED, OrderState.TOPPED_UP)));
    assertThat(undoneInvoices).isPositive();
  }

  private void explore(List<Step> steps) {
    Order order = orders.place(cart).orElseThrow();
    for (Step step : steps) {
      var unused = run(step, order.id());
      Order next = orders.find(order.id()).orElseThrow();
      if (next.version() == order.version()) {
        return;
      }
      order = next;
    }
    check(order, steps);
    if (steps.size() < DEPTH && order.status() != OrderStatus.CANCELLED) {
      for (Step step : Step.values()) {
        List<Step> longer = new ArrayList<>(steps);
        longer.add(step);
        explore(longer);
      }
    }
  }

  private void check(Order order, List<Step> steps) {
    Outcome<Order> outcome = orders.cancel(order.id());
    boolean isUndone = outcome.fold(after -> after.version() == order.version(), reason -> false);
    assertThat(order.canCancel())
        .as("after %s", steps)
        .isEqualTo(outcome.isAccepted() && !isUndone);
    reached.add(order.state());
    undoneInvoices += isUndone ? 1 : 0;
  }

  private Outcome<?> run(Step step, OrderId id) {
    String key = newKey();
    ReturnedItem one = ReturnedItem.toStock(mug, 1);
    return switch (step) {
      case PAY -> orders.pay(id);
      case ACCEPT_UNPAID -> orders.acceptUnpaid(id);
      case HOLD -> orders.hold(id, "review");
      case SHIP_ONE -> orders.ship(id, NewShipment.of(mug, 1), key);
      case SHIP_REST -> orders.ship(id);
      case VOID_LAST_SHIPMENT ->
          orders.voidShipment(
              id,
              orders.details(id).orElseThrow().shipments().stream()
                  .mapToLong(Shipment::id)
                  .max()
                  .orElse(1));
      case REFUND_ONE -> orders.grantRefund(id, NewRefund.empty().item(one), newKey());
      case EXCHANGE_ONE -> orders.exchange(id, one, mug, key);
      case RETURN_UNPAID -> orders.returnUnpaid(id);
      case CANCEL -> orders.cancel(id);
    };
  }
}
