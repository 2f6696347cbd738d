package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A provider refund that the application must send. Immutable.
 *
 * @param id the repayment's id, unique among all repayments
 * @param orderId the order
 * @param reason why the refund is owed
 * @param reference the provider's id of the payment to refund
 * @param amount the amount to refund
 * @param createdAt when the refund became due
 * @param doneAt when the refund stopped being due, or null. Also set for a failed or withdrawn
 *     repayment, so check {@code status} to see whether money was refunded
 * @param key the idempotency key for the payment provider: 36 characters, unique across shops, and
 *     the same for every attempt
 * @param failedAt when the repayment failed, or was withdrawn because the money was refunded in
 *     another way; otherwise null
 * @param status the repayment's status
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
  /**
   * Creates a repayment. If the key is missing, as in earlier versions, it is derived from the id.
   */
  public Repayment {
    key = Objects.requireNonNullElse(key, "repayment-" + id);
    if (status == null) {
      RepaymentStatus ended = failedAt == null ? RepaymentStatus.DONE : RepaymentStatus.FAILED;
      status = doneAt == null ? RepaymentStatus.DUE : ended;
    }
  }

  /** Creates a repayment and derives its status from the timestamps. */
  @SuppressWarnings("NullAway") // the canonical constructor derives the null arguments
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

  /** Creates a repayment and derives its key from the id, as earlier versions did. */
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
