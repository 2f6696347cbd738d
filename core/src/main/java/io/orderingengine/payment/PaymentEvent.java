package io.orderingengine.payment;

import io.orderingengine.check.Require;
import io.orderingengine.value.Money;
import org.jspecify.annotations.Nullable;

/**
 * A fact about a payment, as its provider reports it. Its identity is the type, the payment and the
 * id. A refund and its failure share the id, and must agree on the amount. Immutable.
 *
 * @param type what has happened
 * @param paymentId the provider's id of the payment: 1 to 255 characters, unique among all
 *     providers
 * @param id the provider's id of the refund or chargeback, 1 to 255 characters; for {@code
 *     RECEIVED} the payment's id
 * @param amount above zero; for {@code RECEIVED} zero or more
 * @param refundKey the {@link RefundRequest#key} that caused a refund, or null
 */
public record PaymentEvent(
    Type type, String paymentId, String id, Money amount, @Nullable String refundKey) {
  /** The kinds of events. */
  public enum Type {
    /** Money has arrived. */
    RECEIVED,
    /** Money was refunded, by the engine or by anyone else. */
    REFUNDED,
    /** A refund has failed, so the shop has its money again. */
    REFUND_FAILED,
    /** Money was taken back: a chargeback, a voided or failed capture, a reversed debit. */
    REVERSED,
    /** Money that was taken back has returned. */
    REINSTATED
  }

  /** Checks the components. */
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
   * Returns the event for money that has arrived.
   *
   * @param total all that this payment has received so far; the largest total counts
   */
  public static PaymentEvent received(String paymentId, Money total) {
    return new PaymentEvent(Type.RECEIVED, paymentId, paymentId, total, null);
  }

  /** Returns the event for a refund, also for one that the provider lists as pending. */
  public static PaymentEvent refunded(String paymentId, String refundId, Money amount) {
    return new PaymentEvent(Type.REFUNDED, paymentId, refundId, amount, null);
  }

  /** Returns the event for a refund that does not count, even if it is reported again later. */
  public static PaymentEvent refundFailed(String paymentId, String refundId, Money amount) {
    return new PaymentEvent(Type.REFUND_FAILED, paymentId, refundId, amount, null);
  }

  /**
   * Returns the event for money that was taken back.
   *
   * @param id unique among the payment's reversals. If the provider gives a second chargeback the
   *     id of the first, append its event type
   */
  public static PaymentEvent reversed(String paymentId, String id, Money amount) {
    return new PaymentEvent(Type.REVERSED, paymentId, id, amount, null);
  }

  /**
   * Returns the event for reversed money that has returned, in whole or in part.
   *
   * @param id unique among the payment's reinstatements; it may equal the id of the reversal
   */
  public static PaymentEvent reinstated(String paymentId, String id, Money amount) {
    return new PaymentEvent(Type.REINSTATED, paymentId, id, amount, null);
  }

  /**
   * Returns this refund event with the key of the request that caused it. Pass it if the provider
   * echoes the key, such as in metadata: the event then resolves an attempt whose response was
   * lost.
   *
   * @param key the key, or null if the provider reports none. An unknown key is ignored
   */
  public PaymentEvent withRefundKey(@Nullable String key) {
    return new PaymentEvent(type, paymentId, id, amount, key);
  }
}
