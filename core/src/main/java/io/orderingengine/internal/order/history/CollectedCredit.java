package io.orderingengine.internal.order.history;

import io.orderingengine.internal.order.model.OrderMoney;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.report.Amounts;
import io.orderingengine.value.Money;

/**
 * Follows, through an order's history, how much store credit the shop has collected because the
 * provider refunded it too. That money undoes a refund. The balance covers chargebacks first, which
 * was all that it could cover before schema version 10, so no earlier day changes. Not thread-safe.
 */
final class CollectedCredit {
  private final OrderMoney money;
  private boolean isPaid;
  private boolean isCancelled;
  private long refunded;
  private long chargedBack;
  private long credited;
  private long collected;

  CollectedCredit(OrderMoney money) {
    this.money = money;
  }

  /**
   * Returns by how much an entry changes the collected credit.
   *
   * @param held what the order holds after the entry
   */
  Money changeBy(OrderHistoryEntry entry, Amounts held) {
    long amount = entry.amount().amount();
    switch (entry.type()) {
      case PAID -> isPaid = true;
      case CANCELLED, EXPIRED -> isCancelled = true;
      case REFUNDED -> refunded += isPaid ? amount : 0;
      case REOPENED -> isPaid = false;
      case CHARGED_BACK, PAYMENT_CORRECTED -> chargedBack += amount;
      case REINSTATED -> chargedBack -= amount;
      case STORE_CREDIT -> credited += amount;
      case TOPPED_UP -> {
        isCancelled = true;
        credited += amount;
      }
      case STORE_CREDIT_WITHDRAWN -> credited -= amount;
      default -> {}
    }
    long reversed = Math.max(0, chargedBack);
    long twice = Math.min(credited, Math.max(0, -held.provider().amount() - reversed));
    long before = collected;
    collected =
        twice > 0 && entry.balanceChange().isPositive()
            ? Math.max(collected, Math.min(twice, beyondPrice(held) - reversed))
            : Math.min(collected, twice);
    return Money.of(collected - before);
  }

  /** Returns what the balance has paid besides its part of the price. */
  private long beyondPrice(Amounts held) {
    long ofPrice = isCancelled ? 0 : money.balancePart() - money.balanceShareOf(refunded);
    return isPaid || isCancelled ? held.balance().amount() - ofPrice : 0;
  }
}
