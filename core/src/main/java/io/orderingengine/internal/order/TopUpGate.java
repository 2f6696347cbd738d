package io.orderingengine.internal.order;

import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.order.NotForTopUps;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * Says in which states of a top-up an operation may run. An operation is refused unless it opts in.
 */
enum TopUpGate {
  NEVER,
  UNTIL_PAID,
  ONCE_PAID,
  ALWAYS;

  /** Returns the rejection of an operation on this order, or null if the model may decide. */
  @Nullable Rejection check(OrderFacts order) {
    boolean passes =
        this == ALWAYS || !order.isTopUp() || this == (order.isToppedUp() ? ONCE_PAID : UNTIL_PAID);
    return passes ? null : new NotForTopUps(order.id());
  }
}
