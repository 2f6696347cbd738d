package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.AlreadyAccepted;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.payment.WriteOffRefused;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WriteOffRow;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/** The operations that pay an order from the balance, or write off its amount due. */
record PaymentOperations(OrderAggregate aggregate, OrderFacts order, DecisionContext context) {
  /** Pays the whole order from the balance. After a chargeback, pays the amount due instead. */
  @Nullable Rejection pay() {
    if (order.isDueAgain()) {
      return settleFromBalance(Money.of(order.amountDue()));
    }
    return isPayable()
        ? chooseBalancePart(order.money().payable())
        : new NotPayable(aggregate.id(), order.status());
  }

  /**
   * Pays part of the order from the balance. {@code part} replaces any amount already paid from the
   * balance.
   */
  @Nullable Rejection payFromBalance(Money part) {
    if (order.isDueAgain()) {
      return settleFromBalance(part);
    }
    if (isPayable()) {
      return chooseBalancePart(
          Math.min(part.amount(), order.money().payable() - Math.max(0, order.money().held())));
    }
    boolean isRepeat =
        order.status() == OrderStatus.PAID && part.amount() >= order.money().balancePart();
    return isRepeat ? null : new NotPayable(aggregate.id(), order.status());
  }

  private boolean isPayable() {
    return order.status() == OrderStatus.PLACED && !aggregate.isOverdue();
  }

  private @Nullable Rejection settleFromBalance(Money offered) {
    long due = order.amountDue();
    if (offered.amount() < due) {
      return new WrongPaymentAmount(aggregate.id(), Money.of(due), offered);
    }
    order.money().settleFromBalance(due);
    return null;
  }

  private @Nullable Rejection chooseBalancePart(long part) {
    if (order.lifecycle().acceptedAt() != null && part < order.money().balancePart()) {
      return new AlreadyAccepted(aggregate.id(), Money.of(order.money().balancePart()));
    }
    order.money().payFromBalance(part);
    return null;
  }

  @Nullable Rejection writeOff(WriteOffs earlier) {
    if (earlier.cover(order)) {
      return null;
    }
    boolean isInvoice =
        order.isShippedUnpaid()
            || (order.lifecycle().isAcceptedUnpaid() && order.units().unitsToShip() > 0);
    long due = isInvoice || aggregate.ledger().chargedBack() > 0 ? order.amountDue() : 0;
    if (due == 0 || order.units().unitsToShip() > 0) {
      return new WriteOffRefused(aggregate.id(), due == 0 ? 0 : order.units().unitsToShip());
    }
    context.insert(
        Table.WRITE_OFFS,
        new WriteOffRow(context.nextId(), order.id(), due, order.reversals(), context.now()));
    aggregate.changed(OrderChangeType.WRITTEN_OFF);
    return null;
  }
}
