package io.orderingengine.handlers;

/** The faults that can be injected into one call of a refund handler. */
enum RefundHandlerFault {
  NONE,
  THROWS_BEFORE,
  THROWS_AFTER,
  ERROR_BEFORE,
  ERROR_AFTER,
  /** The provider refuses the refund, and replays the refusal for the same idempotency key. */
  REFUSED,
  /** The provider refuses the refund, and the response is lost. */
  REFUSAL_LOST,
  /**
   * The provider refuses before it checks the idempotency key, as it does for invalid credentials.
   */
  REFUSED_UNSEEN,
  /** The handler reports an existing payment as unknown. */
  UNKNOWN_PAYMENT,
  NULL_ID,
  BLANK_ID,
  /** The handler returns the same refund id as on its previous call. */
  REPEATED_ID,
  /**
   * The handler returns the id of a random refund of the order, which may be a dashboard refund or
   * belong to another payment.
   */
  FOREIGN_ID,
  INVENTED_ID,
  /** Other actors run between the refund and the response, but the lease does not expire. */
  OVERTAKEN,
  /** The response arrives after the lease has expired, and other actors run in the meantime. */
  SLOW_RESPONSE,
  /** The request reaches the provider after the lease has expired and the other engine has run. */
  SLOW_REQUEST,
  LISTING_THROWS,
  LISTING_ERROR,
  LISTING_NULL,
  /** The list of events arrives after the lease has expired, and is stale by then. */
  SLOW_LISTING
}
