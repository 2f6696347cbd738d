package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import io.orderingengine.order.PaymentStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A row of {@code payment}: the payment status and amount of one order. */
public record PaymentRow(
    long id,
    long orderId,
    @Column(STATE) PaymentStatus status,
    @Column(isCorrectable = true) long amount,
    @Column(STATE) @Nullable Instant paidAt,
    @Column(STATE) @Nullable String reference,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt)
    implements Row {
  /** Returns a copy with the given status and payment time. */
  public PaymentRow with(PaymentStatus next, @Nullable Instant paidAt, Instant at) {
    return new PaymentRow(
        id, orderId, next, amount, paidAt, reference, createdAt, Table.later(modifiedAt, at));
  }
}
