package io.orderingengine.contract.books;

import io.orderingengine.contract.books.Shop.Verb;

/** The version of a shop's engine, and the payment calls that the shop uses. */
public enum Api {
  /** This version. */
  CURRENT,
  /** Version 6 with the payment ledger. */
  LEDGER,
  /** Version 6 with the deprecated repayments, whose refunds have no type or no id. */
  REPAYMENTS,
  /** Version 6 without refund tracking. */
  UNTRACKED;

  boolean has(Verb verb) {
    return switch (verb) {
      case APPLY_COUPON, REMOVE_COUPON, CHANGE_DEADLINE, SHIP_PART, VOID_SHIPMENT ->
          this == CURRENT;
      case REVERSED, REINSTATED, REFUND_MANUALLY -> this == CURRENT || this == LEDGER;
      case REFUNDED, REFUND_FAILED -> this != UNTRACKED;
      default -> true;
    };
  }
}
