package io.orderingengine.internal.order.mapper;

/**
 * An order's ledger has no room for another payment or payment event. This is no rejection, because
 * a webhook acknowledges those, and the provider must send the event again.
 */
public final class LedgerFullException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  LedgerFullException(long orderId, int limit) {
    super(
        ("order %s has reached the limit of %s payments and payment events, so this one was not"
                + " recorded: settle it with the provider, and use a new order for further payments")
            .formatted(orderId, limit));
  }
}
