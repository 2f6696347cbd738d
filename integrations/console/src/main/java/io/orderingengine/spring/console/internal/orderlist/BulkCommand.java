package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.order.Order;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.text.Html;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One bulk action during one request. {@link BulkAction} has the steps that all actions share. */
interface BulkCommand {
  /** Finds the orders that the action changes, and those that its review lists as left out. */
  OrderSearchResult select();

  BulkReview review(OrderSearchResult selected);

  /**
   * Returns the test that each order must pass before {@link #run}; the other orders are skipped.
   * Throws if the form is damaged, which must not interrupt a batch.
   */
  default Predicate<DisplayedOrder> admission(Collection<DisplayedOrder> remaining) {
    return order -> true;
  }

  /** Returns the inputs to show again if the operator must check them first, and otherwise null. */
  default @Nullable Html objection(Collection<DisplayedOrder> remaining) {
    return null;
  }

  /**
   * Changes some orders, each only if it has the version that the operator saw, and reports each
   * outcome, on any thread. An order whose key was already used reports its original result. If the
   * method throws, the unreported orders remain.
   */
  void run(List<DisplayedOrder> orders, BulkStep step);

  /** Returns the number of orders that are changed between two checks of the time limit. */
  default int ordersPerStep() {
    return BulkThreads.CHUNK_SIZE;
  }

  /**
   * Returns whether a rejected order already has this action's result, for example because another
   * operator submitted the same action first.
   */
  boolean isAlreadyDone(Order order);

  /** Returns why an order was skipped, or null if the action shows only the order's state. */
  default @Nullable Html whySkipped(DisplayedOrder shown, Order order, ListedStates states) {
    return null;
  }

  /** Returns the operator's choices, which each batch passes on to the next. */
  default Map<String, String> choices() {
    return Map.of();
  }

  /** Returns whether the action's pages show a total refund. */
  default boolean refunds() {
    return true;
  }

  /** Returns the address of the list to which the action's pages lead back. */
  String list();
}
