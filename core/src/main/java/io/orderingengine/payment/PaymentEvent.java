package io.orderingengine.payment;

import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import org.jspecify.annotations.Nullable;

/**
 * An event that a payment provider reports, usually by webhook: a payment, a refund or a
 * chargeback. An event is identified by its {@code type}, {@code paymentId} and {@code id}. The
 * {@code REFUNDED} and {@code REFUND_FAILED} events of one refund have the same {@code id}, and
 * must have the same amount. Immutable.
 *
 * @param type the type of event
 * @param paymentId the provider's id of the payment: 1 to 255 characters, unique among all
 *     providers
 * @param id the provider's id of the refund or chargeback, 1 to 255 characters; for a {@code
 *     RECEIVED} event, equal to {@code paymentId}
 * @param amount the amount; must be positive, except that {@code RECEIVED} allows zero
 * @param refundKey the {@linkplain RefundRequest#key idempotency key} of the request that caused
 *     this refund, or null
 */
public record PaymentEvent(
    Type type, String paymentId, String id, Money amount, @Nullable String refundKey) {
  /** The type of a payment event. */
  public enum Type {
    /** The shop received a payment. */
    RECEIVED,
    /** The payment was refunded in full or in part, by the engine or outside it. */
    REFUNDED,
    /** A refund failed, so the shop still has the money. */
    REFUND_FAILED,
    /**
     * The payment was reversed in full or in part, by a chargeback, a voided or failed capture, or
     * a returned direct debit.
     */
    REVERSED,
    /**
     * The provider returned the funds of a reversed payment to the shop, for example because the
     * shop won a dispute.
     */
    REINSTATED
  }

  /** Creates and validates an event. */
  public PaymentEvent {
    Require.present("type", type);
    Require.text("paymentId", paymentId, Require.TEXT);
    Require.text("id", id, Require.TEXT);
    Require.notNegative("amount", Require.present("amount", amount).amount());
    if (type != Type.RECEIVED) {
      Require.positive("amount", amount.amount());
    }
  }

  /**
   * Creates an event for a received payment.
   *
   * @param total the cumulative amount received for this payment. If several totals are recorded,
   *     the largest applies
   */
  public static PaymentEvent received(String paymentId, Money total) {
    return new PaymentEvent(Type.RECEIVED, paymentId, paymentId, total, null);
  }

  /**
   * Creates an event for a refund. The refund may be completed, or still pending at the provider.
   */
  public static PaymentEvent refunded(String paymentId, String refundId, Money amount) {
    return new PaymentEvent(Type.REFUNDED, paymentId, refundId, amount, null);
  }

  /**
   * Creates an event for a failed refund. The engine treats the amount as not refunded, even if the
   * {@link #refunded} event of the same refund is recorded later.
   */
  public static PaymentEvent refundFailed(String paymentId, String refundId, Money amount) {
    return new PaymentEvent(Type.REFUND_FAILED, paymentId, refundId, amount, null);
  }

  /**
   * Creates an event for a chargeback or another reversal of a payment.
   *
   * @param id the reversal's id, unique within the payment. If the provider reuses an id for a
   *     second chargeback, append the provider's event type to the id
   */
  public static PaymentEvent reversed(String paymentId, String id, Money amount) {
    return new PaymentEvent(Type.REVERSED, paymentId, id, amount, null);
  }

  /**
   * Creates an event for funds that the provider returned to the shop after a chargeback or another
   * reversal. The amount may be less than the reversed amount.
   *
   * @param id the event's id, unique among the payment's {@code REINSTATED} events; may equal the
   *     id of the reversal
   */
  public static PaymentEvent reinstated(String paymentId, String id, Money amount) {
    return new PaymentEvent(Type.REINSTATED, paymentId, id, amount, null);
  }

  /**
   * Returns a copy of this event with the {@linkplain RefundRequest#key idempotency key} of the
   * refund request. Set the key if the provider reports it, for example in the refund's metadata.
   * The engine can then match the event to a refund attempt whose response was lost.
   *
   * @param key the key, or null if the provider reports none. An unknown key is ignored
   */
  public PaymentEvent withRefundKey(@Nullable String key) {
    return new PaymentEvent(type, paymentId, id, amount, key);
  }
}
