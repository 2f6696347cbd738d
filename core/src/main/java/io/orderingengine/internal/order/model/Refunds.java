package io.orderingengine.internal.order.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The refunded amounts of an order that do not follow from the value of its returned units.
 *
 * @param ofMoney the sum of the refunds for which no units were taken back
 * @param withheld the part of the value of returned units that the shop has kept
 * @param deducted the sum of the refunds that lowered the amount due before the order was paid
 * @param lastDeduction why the amount due was last lowered
 */
public record Refunds(long ofMoney, long withheld, long deducted, Deduction lastDeduction) {
  /** Why an unpaid order's amount due was lowered. */
  public enum Deduction {
    /** The shop waived it. An order whose whole price was waived counts as paid. */
    WAIVER,
    /** The shop refunded it. An order whose whole price was refunded counts as refunded. */
    REFUND;

    /** Returns the kind of a refund, which is a waiver until the order has shipped. */
    public static Deduction ofRefund(@Nullable Instant shippedAt) {
      return shippedAt == null ? WAIVER : REFUND;
    }
  }

  /** Adds a refund without units. Money that was withheld from earlier returns goes first. */
  Refunds plus(long amount) {
    long fromWithheld = Math.min(withheld, amount);
    return new Refunds(
        ofMoney + amount - fromWithheld, withheld - fromWithheld, deducted, lastDeduction);
  }

  Refunds plus(RefundPart part) {
    return new Refunds(ofMoney + part.amount(), withheld, deducted, lastDeduction);
  }

  Refunds withholding(long amount) {
    return new Refunds(ofMoney, withheld + amount, deducted, lastDeduction);
  }

  Refunds deducting(long amount, Deduction kind) {
    return new Refunds(ofMoney, withheld, deducted + amount, kind);
  }
}
