package io.orderingengine.benchmarks.checkout;

/** The steps of a sale that a benchmark can repeat. */
enum SalePath {
  /** A checkout from the balance. */
  CHECKOUT,

  /** An order that is placed, and then paid through a provider. */
  CARD_ORDER,

  /** A checkout, and then its cancellation. */
  CANCELLATION,

  /** A checkout and an insert into the application's own table, in one transaction. */
  JOINED_TRANSACTION,

  /** The issue of a first-come coupon that all callers want. */
  COUPON_ISSUE,

  /** A checkout that is rejected because its last SKU is sold out. */
  SOLD_OUT
}
