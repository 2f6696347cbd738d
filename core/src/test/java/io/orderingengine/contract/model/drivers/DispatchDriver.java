package io.orderingengine.contract.model.drivers;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.RejectionFormatter;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.util.function.Function;
import java.util.function.Supplier;

/** Executes each {@link Call.OnDispatch} on the real engine. */
record DispatchDriver(Orders orders, EntityNumbers numbers, RejectionFormatter rejections) {
  Supplier<String> execute(Call.OnDispatch call, Function<Order, String> accepted) {
    OrderId id = OrderId.of(numbers.id(Kind.ORDER, call.order()));
    if (call instanceof Call.FindHolds) {
      String answer =
          orders.find(id).map(this::holds).orElseGet(() -> rejections.text(new OrderNotFound(id)));
      return () -> answer;
    }
    Outcome<Order> outcome = command(call, id);
    return () -> outcome.fold(accepted, rejections::text);
  }

  private Outcome<Order> command(Call.OnDispatch call, OrderId id) {
    if (call instanceof Call.Hold c) {
      return orders.hold(id, c.name());
    } else if (call instanceof Call.ReleaseHold c) {
      return orders.releaseHold(id, c.name());
    } else if (call instanceof Call.AcceptOnTerms c) {
      return orders.acceptOnTerms(id, c.days());
    }
    var c = (Call.ShipParcel) call;
    NewShipment parcel = c.hasLeft() ? NewShipment.ofRest().alreadyLeft() : NewShipment.ofRest();
    return orders
        .ship(id, c.ifReady() ? parcel.ifReady() : parcel, c.key())
        .map(shipment -> orders.find(id).orElseThrow());
  }

  private String holds(Order order) {
    OrderQuery held = OrderQuery.all().inState(OrderState.ON_HOLD);
    boolean isListed = orders.page(held, PageRequest.oldestFirst(100)).items().contains(order);
    return ResultFormat.line("holds", order.state(), order.holds(), order.termDays(), isListed);
  }
}
