package io.orderingengine.spring.console.internal.order;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.UUID;

/** Grants a refund through the calls that an application's decorator or proxy may guard. */
public record GuardedRefund(OrderingEngine engine, OrderId id, NewRefund refund) {
  /** Units alone go through {@code refundItems}, so that a decorator sees them. */
  public Outcome<Refund> run(Orders orders, String key) {
    return hasOnlyUnits()
        ? orders.refundItems(id, refund.items(), key)
        : orders.grantRefund(id, refund, key);
  }

  private boolean hasOnlyUnits() {
    return refund.equals(NewRefund.empty().items(refund.items()));
  }

  /**
   * Runs the command unless the application refuses its parts. A proxy that guards {@code refund}
   * or {@code refundItems} forwards {@code grantRefund} unchecked, and sees no preview. So it first
   * gets those calls for a version that no order has, which the engine rejects.
   *
   * @param amounts the sum of the reductions and the fee
   */
  public Outcome<Refund> runIfPermitted(Orders orders, Money amounts, String key) {
    if (!amounts.isPositive() || !new TolerantReads(engine).isDecorated(OrderingEngine::orders)) {
      return run(orders, key);
    }
    Orders probe = orders.ifVersion(Long.MAX_VALUE);
    String unusedKey = UUID.randomUUID().toString();
    Outcome<Refund> check = probe.refund(id, amounts, unusedKey);
    if (isPermitted(check) && !refund.items().isEmpty()) {
      check = probe.refundItems(id, refund.items(), unusedKey);
    }
    return isPermitted(check) ? run(orders, key) : check;
  }

  private static boolean isPermitted(Outcome<Refund> check) {
    return check.rejection().orElse(null) instanceof OrderChanged;
  }
}
