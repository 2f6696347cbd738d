package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ReturnedItem.Origin;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * The results of the engine's dry runs for one order. A result is empty if the command would be
 * rejected, or would change nothing. Each call queries the store, so lists do not use this class.
 */
record OrderPreview(OrderingEngine engine, Order order) {
  Optional<Order> cancel() {
    return changed(orders().cancel(order.id()));
  }

  Optional<Order> returnUnpaid() {
    return changed(orders().returnUnpaid(order.id()));
  }

  Optional<Order> returnAllUnpaid() {
    return changed(orders().returnAllUnpaid(order.id()));
  }

  Optional<Order> acceptUnpaid() {
    return changed(orders().acceptUnpaid(order.id()));
  }

  Optional<Order> writeOff() {
    return changed(engine.payments().dryRun().writeOff(order.id()));
  }

  Optional<Order> receive(String reference, Money total) {
    try {
      return changed(
          engine.payments().dryRun().record(order.id(), PaymentEvent.received(reference, total)));
    } catch (InvalidArgumentException reportedOnSubmit) {
      return Optional.empty();
    }
  }

  Optional<Refund> waive() {
    return accepted(orders().waive(order.id(), "preview"));
  }

  Optional<Refund> refundRest() {
    Money rest = order.refundableAmount();
    return rest.isPositive() ? accepted(orders().refund(order.id(), rest)) : Optional.empty();
  }

  Optional<Refund> refundAnItem() {
    return order.items().stream()
        .filter(item -> item.refunded() < item.quantity())
        .findFirst()
        .map(OrderPreview::oneUnit)
        .flatMap(units -> accepted(orders().refundItems(order.id(), List.of(units))));
  }

  private static ReturnedItem oneUnit(OrderItem item) {
    Origin origin = item.toShip() > 0 ? Origin.NEVER_SHIPPED : Origin.FROM_CUSTOMER;
    return new ReturnedItem(item.optionId(), 1, true, Money.ZERO, origin);
  }

  /** Returns how much less money the order holds after a command. */
  Money released(Order after) {
    return held(order).minus(held(after));
  }

  static Money held(Order order) {
    return order.heldFromBalance().plus(order.heldFromProviders());
  }

  private Orders orders() {
    return engine.orders().dryRun();
  }

  private Optional<Order> changed(Outcome<Order> outcome) {
    return accepted(outcome).filter(after -> after.version() != order.version());
  }

  private static <T> Optional<T> accepted(Outcome<T> outcome) {
    return outcome.fold(Optional::of, rejection -> Optional.empty());
  }
}
