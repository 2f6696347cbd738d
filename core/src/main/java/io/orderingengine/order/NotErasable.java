package io.orderingengine.order;

import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.List;

/**
 * The user cannot be erased yet, because she has a balance, or an order has units to ship, an
 * amount due, or a refund that staff must pay.
 *
 * @param userId the user
 * @param openOrders the oldest of these orders, at most {@link #MAX_ORDERS}
 * @param balance the balance to pay out or withdraw, or zero
 */
public record NotErasable(UserId userId, List<OrderId> openOrders, Money balance)
    implements Rejection {
  /** The most orders that a rejection lists. */
  public static final int MAX_ORDERS = 20;

  /** Creates a rejection with an immutable copy of the orders. */
  public NotErasable {
    openOrders = List.copyOf(openOrders);
  }

  @Override
  public String code() {
    return "NOT_ERASABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    List<String> sentences = new ArrayList<>();
    sentences.add("User %s cannot be erased yet.".formatted(userId));
    if (!openOrders.isEmpty()) {
      sentences.add(
          ("The orders %s are open: ship, cancel or refund their units; record the payment of an"
                  + " amount due, or give it up with payments().writeOff; and pay a pending refund,"
                  + " and call payments().recordManualRefund.")
              .formatted(openOrders));
    }
    if (balance.isPositive()) {
      sentences.add(
          "The balance holds %s: use balances().payOut, or withdraw it and pay it yourself."
              .formatted(balance));
    }
    return String.join(" ", sentences);
  }
}
