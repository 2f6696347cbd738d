package io.orderingengine.contract.books;

import io.orderingengine.contract.books.ShopFacade.Operation;

/** The engine's schema version, combined with the payment API that the application uses. */
public enum ApiVersion {
  /** The current version. */
  CURRENT,
  /**
   * Schema version 7, which stores no history note for a changed deadline, and cancels no order by
   * a refund.
   */
  VERSION_7,
  /** Schema version 6 with the payment ledger. */
  LEDGER,
  /**
   * Schema version 6 with that release's repayments API. A refund recorded through that API lacks
   * either a type or an id.
   */
  REPAYMENTS,
  /** Schema version 6 without refund tracking. */
  UNTRACKED;

  boolean isVersion6() {
    return this != CURRENT && this != VERSION_7;
  }

  boolean has(Operation verb) {
    return switch (verb) {
      case APPLY_COUPON, REMOVE_COUPON, CHANGE_DEADLINE, SHIP_PART, VOID_SHIPMENT -> !isVersion6();
      case REVERSED, REINSTATED, REFUND_MANUALLY -> !isVersion6() || this == LEDGER;
      case REFUNDED, REFUND_FAILED -> this != UNTRACKED;
      case RETURN_ALL_UNPAID, WAIVE, WAIVE_PART, WRITE_OFF, COLLECT, COLLECT_PART ->
          this == CURRENT;
      default -> true;
    };
  }
}
