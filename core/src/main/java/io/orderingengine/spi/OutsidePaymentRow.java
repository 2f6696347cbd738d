package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import io.orderingengine.check.RowEdit;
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
    implements Row {
  /** Returns a copy with {@code amount} added to the amount received. */
  public OutsidePaymentRow plus(long amount, Instant at) {
    var copy = new RowEdit<>(this);
    copy.set(OutsidePaymentRow::received).to(Math.addExact(received, amount));
    copy.set(OutsidePaymentRow::modifiedAt).to(Table.later(modifiedAt, at));
    return copy.build();
  }
}
