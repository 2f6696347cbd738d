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
   * The provider refuses the request without checking the idempotency key, as happens with invalid
   * credentials.
   */
  REFUSED_UNSEEN,
  /** The handler reports an existing payment as unknown. */
  UNKNOWN_PAYMENT,
  NULL_ID,
  BLANK_ID,
  /** The handler returns the same refund id as on its previous call. */
  REPEATED_ID,
  /**
   * The handler returns the id of a random refund of the same order. That refund may have been made
   * in the provider's dashboard, or for another payment.
   */
  FOREIGN_ID,
  INVENTED_ID,
  /**
   * The scenario's concurrent actions run after the provider makes the refund, but before the
   * response arrives. The lease does not expire.
   */
  OVERTAKEN,
  /**
   * The response arrives after the lease has expired. The scenario's concurrent actions run during
   * the wait.
   */
  SLOW_RESPONSE,
  /**
   * The request is delayed. Before it reaches the provider, the lease expires and a second engine
   * runs its refund task.
   */
  SLOW_REQUEST,
  LISTING_THROWS,
  LISTING_ERROR,
  LISTING_NULL,
  /**
   * The handler returns the payment's events only after the lease has expired, so the list is
   * stale.
   */
  SLOW_LISTING
}
