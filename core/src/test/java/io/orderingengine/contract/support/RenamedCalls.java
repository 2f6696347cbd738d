package io.orderingengine.contract.support;

import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/** Calls that have another name in the jars of earlier releases, which some tests run on. */
@SuppressWarnings("unchecked") // the earlier methods return the same types
public final class RenamedCalls {
  private RenamedCalls() {}

  public static Outcome<Refund> refundGoodwill(
      Orders orders, OrderId id, Money amount, String key) {
    return (Outcome<Refund>)
        earlier(orders, "refund", id, amount, key)
            .orElseGet(() -> orders.refundGoodwill(id, amount, key));
  }

  public static Outcome<Refund> refundItems(
      Orders orders, OrderId id, List<ReturnedItem> items, String key) {
    return (Outcome<Refund>)
        earlier(orders, "refundItems", id, items, key)
            .orElseGet(() -> orders.grantRefund(id, NewRefund.empty().items(items), key));
  }

  public static List<Shipment> shipments(Orders orders, OrderId id) {
    return (List<Shipment>)
        earlier(orders, "shipments", id)
            .orElseGet(() -> orders.details(id).orElseThrow().shipments());
  }

  private static Optional<Object> earlier(Orders orders, String name, Object... arguments) {
    for (Method method : Orders.class.getMethods()) {
      if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
        try {
          return Optional.of(method.invoke(orders, arguments));
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException(name + " failed", e);
        }
      }
    }
    return Optional.empty();
  }
}
