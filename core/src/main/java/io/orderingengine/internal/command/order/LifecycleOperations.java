package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.NotAwaitingPayment;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.SeveralShipments;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The operations that accept or cancel an order, or change its deadline. */
record LifecycleOperations(
    OrderAggregate aggregate, OrderFacts order, OrderShipments shipments, DecisionContext context) {
  @Nullable Rejection changeDeadline(Instant deadline) {
    if (!order.lifecycle().awaitsPayment()) {
      return new NotAwaitingPayment(aggregate.id(), order.state());
    }
    if (!deadline.equals(order.lifecycle().deadline())) {
      order.lifecycle().moveDeadline(deadline);
      aggregate.changed(OrderChangeType.DEADLINE_CHANGED);
      aggregate.addNote("deadline " + deadline);
    }
    return null;
  }

  /**
   * Extends the payment deadline to {@code deadline}. Does nothing if the current deadline is
   * later.
   */
  void postpone(Instant deadline) {
    if (deadline.isAfter(order.lifecycle().deadline())) {
      order.lifecycle().moveDeadline(deadline);
      aggregate.changed(OrderChangeType.POSTPONED);
    }
  }

  @Nullable Rejection acceptUnpaid() {
    if (order.status() == OrderStatus.CANCELLED) {
      return new NotPayable(aggregate.id(), order.status());
    }
    if (order.status() == OrderStatus.PLACED && order.lifecycle().acceptedAt() == null) {
      order.lifecycle().acceptUnpaid(context.now());
      aggregate.changed(OrderChangeType.ACCEPTED);
    }
    return null;
  }

  @Nullable Rejection cancel() {
    if (order.status() == OrderStatus.CANCELLED) {
      return cannotCancel();
    }
    Instant shippedAt = shipments.firstShippedAt();
    if (shippedAt != null) {
      return new AlreadyShipped(aggregate.id(), shippedAt);
    }
    close(OrderChangeType.CANCELLED);
    return null;
  }

  @Nullable Rejection cancelUnpaid() {
    return order.status() == OrderStatus.PLACED
        ? cancel()
        : new NotCancellable(aggregate.id(), order.status());
  }

  /**
   * Cancels an unpaid order, even if it has been shipped; see {@link OrderOperation#returnUnpaid}.
   */
  @Nullable Rejection returnUnpaid(boolean areAllBack, boolean wasPaidByReturn) {
    boolean mayBeWithCustomer =
        !areAllBack && order.units().unreturnedUnits() > order.units().unitsToShip();
    boolean isRefusedInvoice =
        wasPaidByReturn
            && order.status() == OrderStatus.PAID
            && order.hasShippedUnits()
            && !mayBeWithCustomer;
    if (order.status() != OrderStatus.PLACED && !isRefusedInvoice) {
      return cannotCancel();
    }
    if (shipments.count() > 1 && mayBeWithCustomer) {
      return new SeveralShipments(aggregate.id(), shipments.count());
    }
    close(OrderChangeType.CANCELLED);
    return null;
  }

  /** Accepts a call that follows the refund of the last unit, if that has cancelled the order. */
  private @Nullable Rejection cannotCancel() {
    return order.isUndone() ? null : new NotCancellable(aggregate.id(), order.status());
  }

  /** Cancels an overdue order. */
  void expire() {
    order.lifecycle().expire();
    close(OrderChangeType.EXPIRED);
  }

  private void close(OrderChangeType cause) {
    ItemReturns.releaseAll(order, aggregate.options(), context);
    aggregate.couponEditor().release();
    order.lifecycle().cancel();
    aggregate.changed(cause);
  }
}
