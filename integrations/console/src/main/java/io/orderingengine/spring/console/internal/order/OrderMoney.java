package io.orderingengine.spring.console.internal.order;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The money that has moved between a customer and the shop for one order. */
public record OrderMoney(
    Order order, List<OrderHistoryEntry> history, List<PendingRefund> pending) {
  private static final Set<OrderHistoryType> RECEIPTS =
      Set.of(OrderHistoryType.PAID, OrderHistoryType.PAYMENT_RECEIVED, OrderHistoryType.TOPPED_UP);

  /**
   * Returns what has left for the customer, in any way. It is what the other amounts leave, because
   * imported refunds, and those that were stored without tracking, have no entries of their own.
   */
  public Money refunded() {
    return sum(received().values().stream())
        .plus(fromBalance())
        .plus(paidOut())
        .minus(total(OrderHistoryType.TOPPED_UP))
        .minus(chargebacks())
        .minus(sum(pending.stream().map(PendingRefund::amount)))
        .minus(OrderStates.held(order));
  }

  public Money fromBalance() {
    return sum(history.stream().map(OrderHistoryEntry::balanceChange).filter(Money::isPositive));
  }

  public Money paidOut() {
    return total(OrderHistoryType.PAID_OUT).minus(total(OrderHistoryType.PAYOUT_RETURNED));
  }

  public Money total(OrderHistoryType type) {
    return sum(
        history.stream().filter(entry -> entry.type() == type).map(OrderHistoryEntry::amount));
  }

  /** Unlike in the account, a reinstatement counts only once its chargeback has arrived. */
  public Money chargebacks() {
    Map<String, Money> byPayment = new HashMap<>();
    for (OrderHistoryEntry entry : history) {
      switch (entry.type()) {
        case CHARGED_BACK, PAYMENT_CORRECTED ->
            byPayment.merge(entry.paymentId(), entry.amount(), Money::plus);
        case REINSTATED ->
            byPayment.merge(entry.paymentId(), Money.ZERO.minus(entry.amount()), Money::plus);
        default -> {}
      }
    }
    return sum(byPayment.values().stream().filter(Money::isPositive));
  }

  public Map<String, Money> received() {
    Map<String, Money> received = new LinkedHashMap<>();
    for (OrderHistoryEntry entry : history) {
      if (entry.paymentId() != null && RECEIPTS.contains(entry.type())) {
        received.merge(entry.paymentId(), entry.amount(), Money::plus);
      }
    }
    return received;
  }

  public static Money sum(Stream<Money> amounts) {
    return amounts.reduce(Money.ZERO, Money::plus);
  }
}
