package io.orderingengine.handlers;

/** What can go wrong in one call of a refund handler. */
enum Fault {
  NONE,
  THROWS_BEFORE,
  THROWS_AFTER,
  ERROR_BEFORE,
  ERROR_AFTER,
  /** The provider refuses, and replays that under the key. */
  REFUSED,
  /** The provider refuses, and the response is lost. */
  REFUSAL_LOST,
  /** The provider refuses without looking at the key, as after a change of its credentials. */
  REFUSED_UNSEEN,
  /** The handler denies a payment that it should know. */
  UNKNOWN_PAYMENT,
  NULL_ID,
  BLANK_ID,
  /** The id that the handler has last returned. */
  REPEATED_ID,
  /** The id of any other refund of the order: the engine's or the dashboard's, of any payment. */
  FOREIGN_ID,
  INVENTED_ID,
  /** Anything may happen between the refund and the response, within the lease. */
  OVERTAKEN,
  /** The response outlasts the lease, and anything may happen meanwhile. */
  SLOW_RESPONSE,
  /** The request reaches the provider after the lease, and after a run of the other engine. */
  SLOW_REQUEST,
  LISTING_THROWS,
  LISTING_ERROR,
  LISTING_NULL,
  /** The listing outlasts the lease, and is stale when it returns. */
  SLOW_LISTING
}
