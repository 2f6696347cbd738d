package io.orderingengine.internal.order.model;

/**
 * The refunds of an order that its units do not tell.
 *
 * @param ofMoney the sum of the refunds for which no units were taken back
 * @param withheld the part of the value of returned units that the shop has kept
 * @param deducted the sum of the refunds that lowered the amount due before the order was paid
 * @param isWaiver whether money that was deducted last was waived. A refund before shipment counts
 *     as a waiver. An order whose whole price was waived is paid, and not refunded
 */
public record Refunds(long ofMoney, long withheld, long deducted, boolean isWaiver) {

  /** Adds a refund without units. Money that was withheld from earlier returns goes first. */
  Refunds plus(long amount) {
    long fromWithheld = Math.min(withheld, amount);
    return new Refunds(
        ofMoney + amount - fromWithheld, withheld - fromWithheld, deducted, isWaiver);
  }

  Refunds withholding(long amount) {
    return new Refunds(ofMoney, withheld + amount, deducted, isWaiver);
  }

  Refunds deducting(long amount, boolean asWaiver) {
    return new Refunds(ofMoney, withheld, deducted + amount, asWaiver);
  }
}
