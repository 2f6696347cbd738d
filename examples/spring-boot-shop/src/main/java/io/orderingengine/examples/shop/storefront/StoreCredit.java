package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.payment.NotCollectable;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;

/**
 * Shows and spends a customer's balance, including refunds of the orders that she placed as a
 * guest. Templates call it as {@code @storeCredit}.
 */
@Component
public final class StoreCredit {
  private final OrderingEngine engine;
  private final Visit visit;

  StoreCredit(OrderingEngine engine, Visit visit) {
    this.engine = engine;
    this.visit = visit;
  }

  /** Returns the current visitor's credit. */
  public Money total() {
    return sum(visit.ownUsers());
  }

  /**
   * Returns the part of the amount due that credit can pay. For a change, that is all or nothing.
   */
  public Money usableFor(Order order) {
    Money part = min(order.toPay(), sum(payers(order)));
    return order.hasPendingEdit() && !part.equals(order.toPay()) ? Money.ZERO : part;
  }

  /**
   * Pays as much as possible. The engine returns the credit if the order expires or is replaced.
   */
  void pay(Order order) {
    List<UserId> payers = payers(order);
    if (!MyOrders.mayPay(order) || !usableFor(order).isPositive()) {
      return;
    }
    fill(order.userId(), order.toPay(), payers);
    Money part = min(order.toPay(), balance(order.userId()));
    if (!part.isPositive()) {
      return;
    }
    String key = "credit-" + order.id() + "-" + order.version();
    Outcome<Order> outcome = engine.payments().collect(order.id(), part, key);
    Rejection reason = outcome.rejection().orElse(null);
    boolean wasOtherClickFaster = reason instanceof KeyReused || reason instanceof NotCollectable;
    if (!wasOtherClickFaster) {
      outcome.orElseThrow();
    }
  }

  /** Moves the credit of a customer's guests to her account, where staff look for it. */
  void moveToAccount(UserId customer) {
    fill(customer, total(), visit.ownUsers());
  }

  /** Returns whose credit may pay. On a shared computer, the order can be another person's. */
  private List<UserId> payers(Order order) {
    if (visit.customer() == null) {
      return List.of(order.userId());
    }
    List<UserId> own = visit.ownUsers();
    return own.contains(order.userId()) ? own : List.of();
  }

  private void fill(UserId user, Money target, List<UserId> sources) {
    for (UserId source : sources) {
      Money amount =
          source.equals(user) ? Money.ZERO : min(balance(source), target.minus(balance(user)));
      if (amount.isPositive()) {
        // A rejection means that another request has moved the money. It is hers either way.
        var unused = engine.balances().transfer(source, user, amount, UUID.randomUUID().toString());
      }
    }
  }

  private Money sum(List<UserId> users) {
    return users.stream().map(this::balance).reduce(Money.ZERO, Money::plus);
  }

  private Money balance(UserId user) {
    return engine.balances().find(user).orElseThrow().amount();
  }

  private static Money min(Money first, Money second) {
    return first.compareTo(second) < 0 ? first : second;
  }
}
