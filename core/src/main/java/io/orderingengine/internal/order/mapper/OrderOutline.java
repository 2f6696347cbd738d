package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.internal.order.model.OrderMoney;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRows;
import java.util.List;
import java.util.Set;

/**
 * What an order's own rows tell for certain, without its ledger and its exchanges. The amount due,
 * the state and the payment status are not among that. Immutable.
 */
public final class OrderOutline {
  private final OrderFacts facts;
  private final OrderMoney money;

  public OrderOutline(OrderRows rows) {
    facts = OrderDecoder.decode(rows, List.of());
    money = facts.money();
  }

  /** Returns false if the order is in none of these states, whatever its ledger holds. */
  public boolean mayBeIn(Set<OrderState> states) {
    boolean mayBeDueAgain = facts.status() == OrderStatus.PAID && money.shortfall() > 0;
    return (mayBeDueAgain && states.contains(OrderState.PAYMENT_REVERSED))
        || states.contains(facts.stateIfNothingIsDue());
  }

  public long providerPart() {
    return money.providerPart();
  }

  public long held() {
    return money.held();
  }

  public long entitled() {
    return money.entitled();
  }

  public long shortfall() {
    return money.shortfall();
  }

  public long refunded() {
    return money.refunded();
  }

  public long deducted() {
    return money.deducted();
  }

  public long balanceRefunds() {
    return money.balanceRefunds();
  }

  public long takenFromBalance() {
    return money.takenFromBalance();
  }
}
