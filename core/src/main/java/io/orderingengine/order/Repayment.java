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
 * @param doneAt when it was reported that it was returned, or null while it is due
 * @param key the idempotency key for the payment provider: 36 characters that no other shop has. It
 *     is the same each time that this repayment is tried
 * @param failedAt when it failed or was withdrawn because the money went back in another way, or
 *     null
 */
public record Repayment(
    long id,
    OrderId orderId,
    RepaymentReason reason,
    String reference,
    Money amount,
    Instant createdAt,
    @Nullable Instant doneAt,
    String key,
    @Nullable Instant failedAt) {
  /** A repayment. Those of earlier versions have a key that follows from their id. */
  public Repayment {
    key = Objects.requireNonNullElse(key, "repayment-" + id);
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
