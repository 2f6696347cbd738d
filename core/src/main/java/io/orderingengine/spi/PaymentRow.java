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
    @Column(isCorrectable = true, wasFixed = true) long amount,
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

  /**
   * Returns a copy marked as paid by the provider payment with the given reference.
   *
   * @deprecated Stores do not need this business logic. Use the canonical constructor and the
   *     accessors.
   */
  @Deprecated
  public PaymentRow paid(String outside, Instant at) {
    return new PaymentRow(
        id,
        orderId,
        PaymentStatus.PAID,
        amount,
        at,
        outside,
        createdAt,
        Table.later(modifiedAt, at));
  }
}
