package io.orderingengine.event;

/** The type of an event. New features may add types, so a {@code switch} needs a default. */
public enum EventType {
  /** A user was registered; the amount is the opening balance. */
  USER_REGISTERED,
  /** A balance was topped up; the amount is the money added. */
  BALANCE_TOPPED_UP,
  /** Money was withdrawn from a balance; the amount is the money withdrawn. */
  BALANCE_WITHDRAWN,
  /** A product was added. */
  PRODUCT_ADDED,
  /** An option was added; the amount is its opening stock. */
  OPTION_ADDED,
  /** A price was changed; the amount is the new price. */
  PRICE_CHANGED,
  /**
   * A stock was changed; the amount is the difference. With {@link EventSubtype#LIMIT_CHANGED}, a
   * limit per customer was changed instead.
   */
  STOCK_ADJUSTED,
  /** An option was put on sale. */
  SALE_OPENED,
  /** An option was taken off sale. */
  SALE_CLOSED,
  /** A coupon was created; the amount is its opening quantity. */
  COUPON_CREATED,
  /** A coupon was issued to a user. */
  COUPON_ISSUED,
  /** An order was placed, to be paid later; the amount is its payment amount. */
  ORDER_PLACED,
  /**
   * An order was paid, in its checkout or later; the amount is its payment amount, less what
   * earlier refunds have deducted.
   */
  ORDER_PAID,
  /**
   * Units or an amount of an order were refunded; the amount is the refund. With {@link
   * EventSubtype#COUPON_RETURNED}, its coupon was given back instead.
   */
  ORDER_REFUNDED,
  /** An order was cancelled; the amount is its payment amount, including earlier refunds. */
  ORDER_CANCELLED,
  /** An order was cancelled because it was not paid in time. */
  ORDER_EXPIRED,
  /** An order was shipped. */
  ORDER_SHIPPED,
  /** A user's name or email address was changed. */
  USER_CHANGED,
  /** A user's personal data was erased: erase it in other systems too. */
  USER_ERASED,
  /** A product, its brand or one of its options was renamed. */
  PRODUCT_RENAMED,
  /**
   * The quantity of a coupon was changed; the amount is the difference. With an {@link
   * EventSubtype}, its name or its end was changed instead.
   */
  COUPON_EXTENDED,
  /** A coupon was stopped: it has ended. */
  COUPON_STOPPED,
  /**
   * Money arrived for an order or went back, and its status did not change; the amount is what is
   * still to be paid.
   */
  ORDER_MONEY_CHANGED,
  /** An order was accepted unpaid: it can be shipped. The amount is its payment amount. */
  ORDER_ACCEPTED
}
