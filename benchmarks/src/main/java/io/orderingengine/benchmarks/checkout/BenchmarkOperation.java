package io.orderingengine.benchmarks.checkout;

/** The operations that a benchmark can measure. */
public enum BenchmarkOperation {
  /** A checkout that is paid from the balance. */
  CHECKOUT,

  /** An order that is placed, and then paid through a provider. */
  CARD_ORDER,

  /** A whole card purchase: place, open the payment, record it, read the page, and ship. */
  PURCHASE,

  /** A visit during a flash sale: ten views of the product, a quote, and a checkout. */
  VISIT,

  /** A checkout followed by its cancellation. */
  CANCELLATION,

  /** A checkout and an insert into the application's own table, in one transaction. */
  JOINED_TRANSACTION,

  /** A request for a coupon of limited quantity. All callers compete for the same coupon. */
  COUPON_ISSUE,

  /** A checkout that is rejected because its last SKU is sold out. */
  SOLD_OUT
}
