package io.orderingengine.balance;

/** The type of a change to a balance. */
public enum BalanceEntryType {
  /** Money was added, or the balance was opened. A top-up by card names its order. */
  TOP_UP,
  /** An order or its amount due was paid; the amount is zero or negative. */
  USE,
  /** A paid order was cancelled or refunded, and the amount was credited to the balance. */
  REFUND,
  /**
   * Money was withdrawn or paid out, or store credit went back to the card. The amount is negative,
   * unless a payout has returned to the balance.
   */
  WITHDRAWAL,
  /** Money that an order had received through a provider was refunded to the balance. */
  STORE_CREDIT
}
