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
 * The money from outside the engine that an order holds: the sum of its payments, less its
 * repayments. An unpaid order may hold up to its price, a paid one its price less the refunds, and
 * a cancelled one nothing. Any excess becomes a repayment in the same commit. Used for one
 * decision, on one thread.
 */
public final class OutsideMoney {
  /** The amount that the order holds of each payment, by its reference. */
  private final Map<String, Long> parts = new LinkedHashMap<>();

  /** The same for refused payments, which do not count towards the order. */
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

  /** Returns the amount that an order holds. */
  public static long amount(OrderRows rows) {
    Long amount = rows.order().outsideAmount();
    boolean isUnpaid = rows.order().status() == OrderStatus.PLACED;
    return amount != null ? amount : isUnpaid ? 0 : most(rows);
  }

  /** Returns the most that an order may hold. */
  static long most(OrderRows rows) {
    return switch (rows.order().status()) {
      case PLACED -> FromRows.toPay(rows.order());
      case PAID -> SplitAmount.paid(rows).outside() - SplitAmount.soFar(rows).outside();
      case CANCELLED -> 0;
    };
  }

  /** Returns the amount that is still to be paid outside the engine. */
  static long missing(OrderRows rows) {
    boolean isComplete =
        rows.order().outsideAmount() == null && rows.order().status() != OrderStatus.PLACED;
    return isComplete ? 0 : Math.max(0, most(rows) - amount(rows));
  }

  long sum() {
    return parts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Adds to the amount that is held of a payment; a negative amount subtracts. */
  void add(String reference, long amount) {
    parts.merge(reference, amount, Long::sum);
  }

  /**
   * Inserts repayments for the money that the order may not hold. They are taken from the largest
   * payment first, and never exceed what is left of a payment.
   *
   * @param after the order after the change
   * @param preferred the payment to use before the largest, or null
   * @return the order's row, with the amount that it holds now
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

  /** Returns the reference of the payment of which most is left. */
  String largest() {
    return parts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
  }

  /**
   * Whether the amount follows from the order's status and its one payment, and need not be stored.
   */
  private boolean isPlain(OrderRows after, long most) {
    String reference = after.payment().reference();
    return (after.order().status() == OrderStatus.PAID && reference != null)
        ? sum() == most && part(reference) == most
        : sum() == 0;
  }
}
