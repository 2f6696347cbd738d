package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Money that the application must return to a payer outside the engine. Immutable.
 *
 * @param id the repayment's number, unique among all repayments
 * @param orderId the order
 * @param reason why it is owed
 * @param reference the reference of the payment through which the money goes back
 * @param amount the money to return
 * @param createdAt since when it is owed
 * @param doneAt when it stopped being due, or null. It is also set if the repayment has failed or
 *     was withdrawn: only {@code status} tells whether money went back
 * @param key the idempotency key for the payment provider: 36 characters that no other shop has. It
 *     is the same each time that this repayment is tried
 * @param failedAt when it failed or was withdrawn because the money went back in another way, or
 *     null
 * @param status what has happened to it
 * @deprecated Use {@code PendingRefund} and {@code RecordedPaymentEvent}, which {@code
 *     engine.payments()} returns.
 */
@Deprecated
public record Repayment(
    long id,
    OrderId orderId,
    RepaymentReason reason,
    String reference,
    Money amount,
    Instant createdAt,
    @Nullable Instant doneAt,
    String key,
    @Nullable Instant failedAt,
    RepaymentStatus status) {
  /** A repayment. Those of earlier versions have a key that follows from their id. */
  public Repayment {
    key = Objects.requireNonNullElse(key, "repayment-" + id);
    if (status == null) {
      RepaymentStatus ended = failedAt == null ? RepaymentStatus.DONE : RepaymentStatus.FAILED;
      status = doneAt == null ? RepaymentStatus.DUE : ended;
    }
  }

  /** A repayment whose status follows from its times. */
  @SuppressWarnings("NullAway") // the last values follow from the others
  public Repayment(
      long id,
      OrderId orderId,
      RepaymentReason reason,
      String reference,
      Money amount,
      Instant createdAt,
      @Nullable Instant doneAt,
      String key,
      @Nullable Instant failedAt) {
    this(id, orderId, reason, reference, amount, createdAt, doneAt, key, failedAt, null);
  }

  /** A repayment of an earlier version. */
  public Repayment(
      long id,
      OrderId orderId,
      RepaymentReason reason,
      String reference,
      Money amount,
      Instant createdAt,
      @Nullable Instant doneAt) {
    this(id, orderId, reason, reference, amount, createdAt, doneAt, "repayment-" + id, null);
  }
}
