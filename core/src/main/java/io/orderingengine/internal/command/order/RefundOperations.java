package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.NotWaivable;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TooMuchRefunded;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/** The operations that refund units or money. */
record RefundOperations(
    OrderAggregate aggregate, OrderFacts order, OrderShipments shipments, DecisionContext context) {
  @Nullable Rejection refundItems(ItemReturns units) {
    if (!order.lifecycle().isConfirmed()) {
      return new NotRefundable(aggregate.id(), order.status());
    }
    Rejection rejection = units.refundUnits(order, context);
    if (rejection != null) {
      return rejection;
    }
    shipments.completeIfNothingRemains();
    order
        .money()
        .withhold(
            Math.min(
                units.withheldAmount(aggregate.factsBefore().units(), order.units()),
                aggregate.newlyRefunded()));
    grantRefund();
    return null;
  }

  /** Refunds an amount without returning units. */
  @Nullable Rejection refund(Money amount) {
    if (!order.lifecycle().isConfirmed()) {
      return new NotRefundable(aggregate.id(), order.status());
    }
    long left = order.pricing().price() - order.money().refunded();
    if (amount.amount() > left) {
      return new TooMuchRefunded(aggregate.id(), amount, Money.of(left));
    }
    order.money().refund(amount.amount());
    grantRefund();
    return null;
  }

  /** Lowers the amount due of an unpaid order: by {@code amount}, or to zero if that is null. */
  @Nullable Rejection waive(@Nullable Money amount) {
    long waivable = order.unpaidPrice();
    if (waivable == 0 || (amount != null && amount.amount() > waivable)) {
      return new NotWaivable(aggregate.id(), Money.of(waivable));
    }
    order.money().waive(amount == null ? waivable : amount.amount());
    grantRefund();
    return null;
  }

  /**
   * Sets the order's change type to {@code REFUNDED}. If the order is still unpaid, the refund
   * first reduces the amount due. An order that has no units and no money left was never a sale, so
   * it is cancelled instead of becoming paid.
   */
  private void grantRefund() {
    if (order.status() == OrderStatus.PLACED) {
      long due = aggregate.factsBefore().unpaidPrice();
      order.money().deduct(Math.min(aggregate.newlyRefunded(), due));
      if (order.isUndone()) {
        aggregate.couponEditor().release();
        order.lifecycle().cancel();
      }
    }
    aggregate.changed(OrderChangeType.REFUNDED);
  }
}
