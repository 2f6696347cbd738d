package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import io.orderingengine.order.PaymentStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A row of {@code payment}. */
public record PaymentRow(
    long id,
    long orderId,
    @Column(STATE) PaymentStatus status,
    long amount,
    @Column(STATE) @Nullable Instant paidAt,
    @Column(STATE) @Nullable String reference,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt)
    implements Row {
  /** The row in another status. */
  public PaymentRow with(PaymentStatus next, @Nullable Instant paidAt, Instant at) {
    return new PaymentRow(
        id, orderId, next, amount, paidAt, reference, createdAt, Table.later(modifiedAt, at));
  }

  /**
   * The row, paid outside the engine under this reference.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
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
