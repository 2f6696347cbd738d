package io.orderingengine.internal.command.order;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.ledger.ProviderRefund;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Debits or credits a user's balance for an order, and writes the balance history entry. */
record OrderBalanceWriter(BalanceRow balance, long orderId, DecisionContext context) {
  static boolean fits(BalanceRow balance, long more) {
    return more <= Long.MAX_VALUE - balance.balance();
  }

  void debit(long amount, @Nullable Long issuedCouponId) {
    move(-amount, BalanceEntryType.USE, issuedCouponId);
  }

  void credit(long amount) {
    move(amount, BalanceEntryType.REFUND, null);
  }

  /** Writes the balance's side of a {@link StoreCreditRow}, and that row. */
  void grantStoreCredit(ProviderRefund credit, @Nullable Long refundId) {
    Instant now = context.now();
    var entry =
        new BalanceHistoryRow(
            context.nextId(),
            balance.id(),
            /* issuedCouponId= */ null,
            credit.amount(),
            BalanceEntryType.TOP_UP,
            now,
            /* orderId= */ null,
            /* reason= */ null);
    context.update(Table.BALANCES, balance, balance.plus(credit.amount(), now));
    context.insert(Table.BALANCE_HISTORIES, entry);
    context.insert(
        Table.STORE_CREDITS,
        new StoreCreditRow(
            context.nextId(), orderId, entry.id(), credit.id(), refundId, credit.amount(), now));
  }

  private void move(long amount, BalanceEntryType type, @Nullable Long issuedCouponId) {
    Instant now = context.now();
    context.update(Table.BALANCES, balance, balance.plus(amount, now));
    context.insert(
        Table.BALANCE_HISTORIES,
        new BalanceHistoryRow(
            context.nextId(),
            balance.id(),
            issuedCouponId,
            amount,
            type,
            now,
            orderId,
            /* reason= */ null));
  }
}
