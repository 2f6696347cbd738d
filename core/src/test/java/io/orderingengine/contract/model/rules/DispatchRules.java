package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Item;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.util.Set;
import java.util.TreeSet;

/** The model's rules for holds, payment terms, and the parcels that these can stop. */
record DispatchRules(ReferenceModel model, OrderRules orders, UnpaidOrderRules unpaid) {
  static final int MAX_HOLDS = 10;

  /** Returns the holds of a cart, and those of the order that it replaces. */
  static Set<String> holdsOf(Call.Cart cart, ReferenceModel model) {
    Set<String> holds = new TreeSet<>(cart.holds());
    if (cart.replacing() != null) {
      holds.addAll(model.rows.orders.get(cart.replacing().order()).holds);
    }
    return holds;
  }

  String apply(Call.OnDispatch call) {
    return model.onOrder("dispatch", null, call.order(), null, call, order -> apply(call, order));
  }

  private String apply(Call.OnDispatch call, Order order) {
    if (order.successor != null
        && (call instanceof Call.Hold || call instanceof Call.ReleaseHold)) {
      return ResultFormat.rejection("ALREADY_REPLACED", order.id, order.successor.id);
    } else if (call instanceof Call.Hold c) {
      return hold(order, c.name());
    } else if (call instanceof Call.ReleaseHold c) {
      return release(order, c.name());
    } else if (call instanceof Call.AcceptOnTerms c) {
      return accept(order, c.days());
    } else if (call instanceof Call.ShipParcel c) {
      return ship(order, c);
    }
    String state = unpaid.state(order);
    return ResultFormat.line("holds", state, order.holds, order.termDays, state.equals("ON_HOLD"));
  }

  private String hold(Order order, String name) {
    if (!order.holds.contains(name)) {
      if (DebtRules.unitsToShip(order) == 0) {
        return ResultFormat.rejection("NOTHING_TO_HOLD", order.id, unpaid.state(order));
      } else if (order.holds.size() == MAX_HOLDS) {
        return ResultFormat.rejection("TOO_MANY_HOLDS", order.id);
      }
      order.holds.add(name);
      order.touch(model);
      if (order.holds.size() == 1) {
        model.writeEvent("ORDER_HELD", order, 0);
      }
    }
    return ResultFormat.line("order", order.id);
  }

  private String release(Order order, String name) {
    if (!order.is("CANCELLED") && order.holds.remove(name)) {
      order.touch(model);
      if (order.holds.isEmpty()) {
        model.writeEvent("ORDER_RELEASED", order, 0);
      }
    }
    return ResultFormat.line("order", order.id);
  }

  private String accept(Order order, Integer days) {
    if (order.is("PLACED") && !days.equals(order.termDays)) {
      order.termDays = days;
      if (order.accepted != null) {
        order.touch(model);
        model.writeEvent("ORDER_MONEY_CHANGED", order, model.paymentRules.due(order));
      }
    }
    return orders.acceptUnpaid(order);
  }

  private String ship(Order order, Call.ShipParcel c) {
    String rejection = orders.checkShippable(order, c.hasLeft());
    if (rejection == null && c.ifReady() && !c.hasLeft()) {
      rejection = checkReady(order);
    }
    return rejection == null ? orders.send(order) : rejection;
  }

  private String checkReady(Order order) {
    for (Item item : order.items) {
      long wanted = IncomingRules.unshipped(order, item.option());
      long ready = new IncomingRules(model).ready(order, item.option());
      if (ready < wanted) {
        return ResultFormat.rejection("WAITS_FOR_STOCK", order.id, item.option().id, wanted, ready);
      }
    }
    return null;
  }
}
