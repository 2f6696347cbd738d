package io.orderingengine.balance;

/** The type of a change to a balance. */
public enum BalanceEntryType {
  /** Money was added, or the balance was opened. */
  TOP_UP,
  /** An order was paid; the amount is zero or negative. */
  USE,
  /** A paid order was cancelled or refunded, and the amount was credited to the balance. */
  REFUND,
  /** Money was withdrawn, or store credit went back to the card; the amount is negative. */
  WITHDRAWAL,
  /** Money that an order had received through a provider was refunded to the balance. */
  STORE_CREDIT
}
