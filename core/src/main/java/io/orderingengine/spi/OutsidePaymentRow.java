package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;

/**
 * A row of {@code outside_payment}: a provider payment for an order, identified by its reference.
 * Refunds of the payment are stored as {@link RepaymentRow}s.
 *
 * @param received the total amount received so far
 * @param isRefused whether the engine refused the payment. A refused payment does not count toward
 *     the order and must be refunded in full
 */
public record OutsidePaymentRow(
    long id,
    long orderId,
    @Column(KEY) String reference,
    @Column(STATE) long received,
    boolean isRefused,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt)
    implements OrderFactRow {
  /** Returns a copy with {@code amount} added to the amount received. */
  public OutsidePaymentRow plus(long amount, Instant at) {
    return new OutsidePaymentRow(
        id,
        orderId,
        reference,
        Math.addExact(received, amount),
        isRefused,
        createdAt,
        Table.later(modifiedAt, at));
  }
}
