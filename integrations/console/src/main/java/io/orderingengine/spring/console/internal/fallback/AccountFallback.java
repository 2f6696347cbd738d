package io.orderingengine.spring.console.internal.fallback;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.value.Money;
import java.util.List;

/**
 * Derives an order's account from its history, for a decorator that does not forward {@link
 * Orders#accounts}. The figures are those that the console of schema version 8 showed. Single-use.
 */
final class AccountFallback {
  private final Order order;
  private boolean isPaid;
  private boolean isWrittenOff;
  private Money deducted = Money.ZERO;
  private Money refunds = Money.ZERO;
  private Money storeCredit = Money.ZERO;
  private Money chargebacks = Money.ZERO;
  private Money fromBalance = Money.ZERO;
  private Money fromProviders = Money.ZERO;

  private AccountFallback(Order order) {
    this.order = order;
  }

  static OrderAccount of(Order order, List<OrderHistoryEntry> history) {
    var account = new AccountFallback(order);
    history.forEach(account::apply);
    return account.result();
  }

  private void apply(OrderHistoryEntry entry) {
    Money before = net();
    isPaid |= entry.type() == OrderHistoryType.PAID;
    fromBalance = fromBalance.plus(entry.balanceChange());
    fromProviders = fromProviders.plus(entry.providerChange());
    switch (entry.type()) {
      case CHARGED_BACK -> {
        chargebacks = chargebacks.plus(entry.amount());
        isWrittenOff = false;
      }
      case REINSTATED -> chargebacks = chargebacks.minus(entry.amount());
      case WRITTEN_OFF -> isWrittenOff |= entry.amount().compareTo(order.toPay()) >= 0;
      case REFUNDED,
          REFUND_SENT,
          REFUND_PAID_MANUALLY,
          STORE_CREDIT,
          STORE_CREDIT_WITHDRAWN,
          REFUND_FAILED,
          CANCELLED,
          EXPIRED,
          UNEXPLAINED ->
          refunds = refunds.plus(before.minus(net()));
      default -> {}
    }
    if (entry.type() == OrderHistoryType.STORE_CREDIT) {
      storeCredit = storeCredit.plus(entry.amount());
    } else if (entry.type() == OrderHistoryType.STORE_CREDIT_WITHDRAWN) {
      storeCredit = storeCredit.minus(entry.amount());
    } else if (entry.type() == OrderHistoryType.REFUNDED && !isPaid) {
      deducted = deducted.plus(entry.amount());
    }
  }

  private Money net() {
    return isPaid ? fromBalance.plus(fromProviders) : Money.of(Math.min(0, fromProviders.amount()));
  }

  private OrderAccount result() {
    Money sales = isPaid ? order.paymentAmount().minus(deducted) : Money.ZERO;
    boolean isOpen =
        (order.status() == OrderStatus.PLACED && order.shippedAt() == null)
            || order.items().stream().anyMatch(item -> item.toShip() > 0);
    return new OrderAccount(
        order.id(),
        sales,
        refunds,
        storeCredit,
        chargebacks,
        net().minus(sales).plus(refunds).plus(chargebacks),
        net(),
        deducted,
        order.toPay(),
        isWrittenOff && !isOpen ? order.toPay() : Money.ZERO);
  }
}
