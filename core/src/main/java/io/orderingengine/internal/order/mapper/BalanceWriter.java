package io.orderingengine.internal.order.mapper;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.model.Effects;
import io.orderingengine.internal.user.BalanceLimits;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.spi.StoredSubtype;
import io.orderingengine.spi.Table;
import io.orderingengine.support.CanIgnoreReturnValue;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes an order's effects on a user's balance, with their history entries. */
record BalanceWriter(BalanceRow balance, long orderId, DecisionContext context) {

  /**
   * Writes an effect, or returns why it is refused.
   *
   * @param refundId the refund that caused the effect, or null
   */
  @Nullable Rejection write(
      Effects.OnBalance effect, @Nullable Long issuedCouponId, @Nullable Long refundId) {
    if (effect instanceof Effects.Debit debit) {
      Rejection lacking = BalanceLimits.checkDebit(balance, debit.amount());
      if (lacking == null) {
        debit(debit.amount(), issuedCouponId);
      }
      return lacking;
    }
    long amount =
        effect instanceof Effects.StoreCredit credit
            ? credit.amount()
            : ((Effects.Credit) effect).amount();
    Rejection overflow = BalanceLimits.checkCredit(balance, amount);
    if (overflow != null) {
      return overflow;
    }
    if (effect instanceof Effects.StoreCredit credit) {
      // Store credit is stored as a top-up; see StoreCreditRow.
      long entry = move(amount, BalanceEntryType.TOP_UP, null, null);
      context.insert(
          Table.STORE_CREDITS,
          new StoreCreditRow(
              context.nextId(),
              orderId,
              entry,
              credit.ledgerEntryId(),
              refundId,
              amount,
              context.now()));
    } else {
      move(amount, BalanceEntryType.REFUND, null, orderId);
    }
    return null;
  }

  /**
   * Takes all of these store credits back, or returns why the balance cannot give them.
   *
   * @param kept the part that this change has credited again, which a rejection leaves out
   */
  @Nullable Rejection withdraw(List<Effects.Withdrawal> credits, long kept) {
    long total = credits.stream().mapToLong(Effects.Withdrawal::amount).reduce(0, Math::addExact);
    Rejection lacking = BalanceLimits.checkDebit(balance.plus(-kept, context.now()), total - kept);
    if (lacking != null) {
      return lacking;
    }
    context.update(Table.BALANCES, balance, balance.plus(-total, context.now()));
    for (Effects.Withdrawal credit : credits) {
      long entry = insertEntry(-credit.amount(), BalanceEntryType.WITHDRAWAL, null, null);
      context.insert(
          Table.STORE_CREDITS,
          new StoreCreditRow(
              credit.id(),
              orderId,
              entry,
              credit.ledgerEntryId(),
              /* refundId= */ null,
              -credit.amount(),
              context.now()));
    }
    return null;
  }

  /** Credits a payment of a top-up, or returns why the balance cannot take it. */
  @Nullable Rejection topUp(long amount, @Nullable String reason) {
    emit(EventType.BALANCE_TOPPED_UP, StoredSubtype.THROUGH_PROVIDER, amount);
    return moveForCard(amount, BalanceEntryType.TOP_UP, reason);
  }

  /** Takes a payout, or gives one back if the amount is negative. Returns why that is refused. */
  @Nullable Rejection payOut(long amount, @Nullable String reason) {
    if (amount > 0) {
      emit(EventType.BALANCE_WITHDRAWN, StoredSubtype.THROUGH_PROVIDER, amount);
    } else {
      emit(EventType.PAYOUT_RETURNED, null, -amount);
    }
    return moveForCard(-amount, BalanceEntryType.WITHDRAWAL, reason);
  }

  /**
   * Emits the event of a ledger entry. The entry must be written next, because {@code
   * Events.topUpOf} finds it by its higher id.
   */
  private void emit(EventType type, @Nullable StoredSubtype subtype, long amount) {
    long user = balance.id();
    context.insert(
        Table.EVENTS,
        EventRow.about(context.nextId(), type, user, user, amount, 0, context.now())
            .withSubtype(subtype));
  }

  private @Nullable Rejection moveForCard(
      long amount, BalanceEntryType type, @Nullable String reason) {
    Rejection rejection =
        amount < 0
            ? BalanceLimits.checkDebit(balance, -amount)
            : BalanceLimits.checkCredit(balance, amount);
    if (rejection == null) {
      context.update(Table.BALANCES, balance, balance.plus(amount, context.now()));
      context.insert(
          Table.BALANCE_HISTORIES,
          new BalanceHistoryRow(
              context.nextId(),
              balance.id(),
              /* issuedCouponId= */ null,
              amount,
              type,
              context.now(),
              orderId,
              reason));
    }
    return rejection;
  }

  /** Takes an amount that the balance is known to have. */
  void debit(long amount, @Nullable Long issuedCouponId) {
    move(-amount, BalanceEntryType.USE, issuedCouponId, orderId);
  }

  /** Changes the balance, and returns the id of the history entry. */
  @CanIgnoreReturnValue
  private long move(
      long amount, BalanceEntryType type, @Nullable Long issuedCouponId, @Nullable Long order) {
    context.update(Table.BALANCES, balance, balance.plus(amount, context.now()));
    return insertEntry(amount, type, issuedCouponId, order);
  }

  private long insertEntry(
      long amount, BalanceEntryType type, @Nullable Long issuedCouponId, @Nullable Long order) {
    Instant now = context.now();
    long id = context.nextId();
    context.insert(
        Table.BALANCE_HISTORIES,
        new BalanceHistoryRow(
            id, balance.id(), issuedCouponId, amount, type, now, order, /* reason= */ null));
    return id;
  }
}
