package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A refund for a part of an order. Immutable.
 *
 * @param id the refund's number, unique among all refunds
 * @param orderId the order
 * @param amount the money that goes back: for units their price and charge, less their share of the
 *     discount
 * @param reference the provider's id of the order's payment, or null if the order was paid from the
 *     balance or not yet
 * @param createdAt when the refund was made
 * @param toBalance the part of the amount that went back to the user's balance
 * @param deducted the part of the amount that lowered the amount due, because the order was not
 *     paid yet
 * @param toReturn deprecated, and zero if the shop tracks refunds: see {@code engine.payments()}
 */
public record Refund(
    long id,
    OrderId orderId,
    Money amount,
    @Nullable String reference,
    Instant createdAt,
    Money toBalance,
    Money deducted,
    Money toReturn) {
  /** A refund. An older JSON text lacks the part, because all went one way. */
  public Refund {
    toBalance = Objects.requireNonNullElse(toBalance, reference == null ? amount : Money.ZERO);
    deducted = Objects.requireNonNullElse(deducted, Money.ZERO);
    toReturn = Objects.requireNonNullElse(toReturn, amount.minus(toBalance).minus(deducted));
  }

  /**
   * A refund of a paid order.
   *
   * @deprecated Use the canonical constructor, which also takes {@code deducted} and {@code
   *     toReturn}.
   */
  @Deprecated
  @SuppressWarnings("NullAway") // the last values follow from the others
  public Refund(
      long id,
      OrderId orderId,
      Money amount,
      @Nullable String reference,
      Instant createdAt,
      Money toBalance) {
    this(id, orderId, amount, reference, createdAt, toBalance, Money.ZERO, null);
  }

  /**
   * A refund that went one way: to the balance if it has no reference.
   *
   * @deprecated Use the canonical constructor, which also takes {@code toBalance}, {@code deducted}
   *     and {@code toReturn}.
   */
  @Deprecated
  public Refund(
      long id, OrderId orderId, Money amount, @Nullable String reference, Instant createdAt) {
    this(id, orderId, amount, reference, createdAt, reference == null ? amount : Money.ZERO);
  }

  /**
   * Returns the part of the amount that goes back through the provider. It is zero on an engine
   * that follows the shop's refund tracking. Without tracking, send it under an idempotency key
   * made from the refund's id.
   *
   * @deprecated Let {@code engine.maintenance()} send what is owed.
   */
  @Deprecated
  @Override
  public Money toReturn() {
    return toReturn;
  }
}
