package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;

/**
 * What a {@link BulkCommand} needs to change orders.
 *
 * @param orders a view with the reason and the operator's choices
 * @param formKey the idempotency key of the whole action
 * @param report receives the outcome of each order, on any thread
 */
record BulkStep(
    Orders orders,
    String reason,
    String formKey,
    BulkThreads threads,
    BiConsumer<DisplayedOrder, Outcome<ActionResult>> report) {

  /** The single call that changes one order. */
  interface Call {
    /** Calls a view that requires the version that the operator saw. */
    Outcome<ActionResult> run(Orders orders, DisplayedOrder shown, String key);
  }

  String keyOf(DisplayedOrder order) {
    return formKey + ":" + order.id();
  }

  /** Makes the calls on several threads. After a failure, starts no further call, and throws. */
  void callEach(List<DisplayedOrder> shown, Call call) {
    Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    threads.forEach(
        shown,
        order -> {
          try {
            if (failures.isEmpty()) {
              report.accept(
                  order, call.run(orders.ifVersion(order.version()), order, keyOf(order)));
            }
          } catch (RuntimeException e) {
            failures.add(e);
          }
        });
    if (!failures.isEmpty()) {
      throw failures.remove();
    }
  }
}
