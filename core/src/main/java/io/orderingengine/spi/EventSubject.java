package io.orderingengine.spi;

import io.orderingengine.event.EventType;

/**
 * Encodes the subject of an event, such as a user, a product or an order, as one number. The
 * subject number combines the kind and the id, because imported rows of different tables can have
 * the same id.
 */
public final class EventSubject {
  /** An exclusive upper bound for {@link #kind}. */
  public static final int KINDS = 8;

  /** The modulus for ids in subject numbers. Only imported rows can have larger ids. */
  public static final long IDS = 1L << 60;

  private EventSubject() {}

  /** Returns the kind of an event type's subject: 0 for an order, otherwise 1 to 5. */
  public static int kind(EventType type) {
    return switch (type) {
      case USER_REGISTERED, BALANCE_TOPPED_UP, BALANCE_WITHDRAWN, USER_CHANGED, USER_ERASED -> 1;
      case PRODUCT_ADDED, PRODUCT_RENAMED -> 2;
      case OPTION_ADDED, PRICE_CHANGED, STOCK_ADJUSTED, SALE_OPENED, SALE_CLOSED -> 3;
      case COUPON_CREATED, COUPON_EXTENDED, COUPON_STOPPED -> 4;
      case COUPON_ISSUED -> 5;
      case ORDER_PLACED,
          ORDER_PAID,
          ORDER_REFUNDED,
          ORDER_CANCELLED,
          ORDER_EXPIRED,
          ORDER_SHIPPED,
          ORDER_MONEY_CHANGED,
          ORDER_ACCEPTED ->
          0;
    };
  }

  /** Returns an event's subject number: the id for an order, otherwise a negative number. */
  public static long of(EventRow event) {
    return of(event.subjectId(), kind(event.type()));
  }

  /** Returns the subject number for an id and a kind. */
  public static long of(long id, int kind) {
    return kind == 0 ? id : -(id % IDS) * KINDS - kind;
  }

  /** Returns the id that a subject number encodes. */
  public static long id(long subject) {
    return subject >= 0 ? subject : -subject / KINDS;
  }
}
