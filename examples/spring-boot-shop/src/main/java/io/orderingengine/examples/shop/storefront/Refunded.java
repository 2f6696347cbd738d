package io.orderingengine.examples.shop.storefront;

import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.value.Money;
import java.util.List;

/** What an order has given back to the customer's store credit, and to her card or bank account. */
public record Refunded(Money toCredit, Money toCard) {
  static final Refunded NOTHING = new Refunded(Money.ZERO, Money.ZERO);

  /** Adds up an order's history and its pending refunds. */
  static Refunded of(List<OrderHistoryEntry> history, Money pending) {
    Money credit = Money.ZERO;
    Money card = pending;
    for (OrderHistoryEntry entry : history) {
      switch (entry.type()) {
        case REFUNDED, CANCELLED, EXPIRED -> credit = credit.minus(entry.balanceChange());
        case STORE_CREDIT -> credit = credit.plus(entry.amount());
        case STORE_CREDIT_WITHDRAWN -> credit = credit.minus(entry.amount());
        case REFUND_SENT, REFUND_PAID_MANUALLY -> card = card.plus(entry.amount());
        case REFUND_FAILED -> card = card.minus(entry.amount());
        default -> {}
      }
    }
    return new Refunded(credit, card);
  }
}
