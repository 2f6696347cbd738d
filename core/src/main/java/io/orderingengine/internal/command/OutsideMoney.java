package io.orderingengine.internal.command;

import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * What an order has of the money that was paid for it outside the engine: what has come with its
 * payments, less what went back or must go back. An unpaid order keeps what has come, up to its
 * price; a paid one its price less the refunds; any other nothing. Whatever it has beyond that is
 * owed in the same commit. Used for one decision, on one thread.
 */
public final class OutsideMoney {
  /** What the order has with each payment. */
  private final Map<String, Long> parts = new LinkedHashMap<>();

  /** The same of payments that pay nothing. */
  private final Map<String, Long> refused = new LinkedHashMap<>();

  private OutsideMoney() {}

  /**
   * The money of an order.
   *
   * @param present the order as it is now
   */
  static OutsideMoney of(KnownOrder known, OrderRows present) {
    boolean isPlain = present.order().outsideAmount() == null && known.payments().isEmpty();
    var money = new OutsideMoney();
    String reference = present.payment().reference();
    if (isPlain && reference != null) {
      money.parts.put(reference, amount(present));
    }
    for (OutsidePaymentRow payment : known.payments()) {
      (payment.isRefused() ? money.refused : money.parts)
          .put(payment.reference(), payment.received());
    }
    for (RepaymentRow repayment : known.repayments()) {
      if (repayment.isCounted()) {
        BiFunction<String, Long, Long> less = (payment, amount) -> amount - repayment.amount();
        money.parts.computeIfPresent(repayment.reference(), less);
        money.refused.computeIfPresent(repayment.reference(), less);
      }
    }
    money.refused.forEach(money::addLoss);
    return money;
  }

  /** A refused payment can lose more than it has brought, if it is disputed after its refund. */
  private void addLoss(String reference, long amount) {
    if (amount < 0) {
      add(reference, amount);
    }
  }

  /** What an order has. */
  public static long amount(OrderRows rows) {
    Long amount = rows.order().outsideAmount();
    boolean isUnpaid = rows.order().status() == OrderStatus.PLACED;
    return amount != null ? amount : isUnpaid ? 0 : most(rows);
  }

  /** The most that an order may keep. */
  static long most(OrderRows rows) {
    return switch (rows.order().status()) {
      case PLACED -> FromRows.toPay(rows.order());
      case PAID -> SplitAmount.paid(rows).outside() - SplitAmount.soFar(rows).outside();
      case CANCELLED -> 0;
    };
  }

  /** What an order lacks. */
  static long missing(OrderRows rows) {
    boolean isComplete =
        rows.order().outsideAmount() == null && rows.order().status() != OrderStatus.PLACED;
    return isComplete ? 0 : Math.max(0, most(rows) - amount(rows));
  }

  long sum() {
    return parts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** More money comes with a payment, or less if it is negative. */
  void add(String reference, long amount) {
    parts.merge(reference, amount, Long::sum);
  }

  /**
   * Owes what the order has beyond what it may keep. The money goes back with the payment that has
   * most, never more than it has.
   *
   * @param after the order after the change
   * @param preferred the payment with which it goes back first, or null
   * @return the order, which says what it has
   */
  OrderRow settle(
      OrderRows after,
      @Nullable String preferred,
      RepaymentReason reason,
      Ids ids,
      Changes.Builder changes) {
    refused.forEach((payment, amount) -> owe(amount, payment, after, reason, ids, changes));
    long most = most(after);
    for (long owed = sum() - most; owed > 0; owed = sum() - most) {
      String reference = preferred != null && part(preferred) > 0 ? preferred : largest();
      long amount = Math.min(owed, part(reference));
      if (amount <= 0) {
        break;
      }
      owe(amount, reference, after, reason, ids, changes);
      add(reference, -amount);
    }
    return after.order().with(isPlain(after, most) ? null : (Long) sum());
  }

  private static void owe(
      long amount,
      String reference,
      OrderRows order,
      RepaymentReason reason,
      Ids ids,
      Changes.Builder changes) {
    if (amount > 0) {
      Instant now = order.order().modifiedAt();
      changes.insert(
          Table.REPAYMENTS,
          RepaymentRow.due(ids.next(), order.order().id(), reason.name(), reference, amount, now));
    }
  }

  private long part(String reference) {
    return parts.getOrDefault(reference, 0L);
  }

  /** The payment with which the order has most. */
  String largest() {
    return parts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
  }

  /** Whether the order's status and its one payment tell it all. */
  private boolean isPlain(OrderRows after, long most) {
    String reference = after.payment().reference();
    return (after.order().status() == OrderStatus.PAID && reference != null)
        ? sum() == most && part(reference) == most
        : sum() == 0;
  }
}
