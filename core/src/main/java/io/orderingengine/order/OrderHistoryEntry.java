package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One step in the {@linkplain Orders#history history} of an order. The changes of all entries add
 * up to the order's {@link Order#heldFromBalance} and {@link Order#heldFromProviders}. Immutable.
 *
 * @param type what happened
 * @param time when the engine recorded it
 * @param amount the step's own amount, such as a payment or a refund; never negative
 * @param balanceChange the change of the money that the order holds from the user's balance:
 *     positive for a payment, negative for a refund
 * @param providerChange the change of the money that the order holds from providers. A refund
 *     counts as soon as it is owed, and an overpayment does not count. Money for a pending edit
 *     counts once the edit applies
 * @param units the units that were ordered, shipped, refunded or cancelled, or 0. Before schema
 *     version 7, refunds did not store their units; an order with several such refunds shows 0
 * @param paymentId the provider's id of the payment, or null
 * @param reference the provider's id of the refund or chargeback, the shipment's reference, the
 *     name of {@linkplain OrderHistoryType#OTHER_CHANGE another change}, the id of the order at the
 *     other end of a replacement, or null
 * @param reason the text that was passed to {@code withReason}, or null
 */
public record OrderHistoryEntry(
    OrderHistoryType type,
    Instant time,
    Money amount,
    Money balanceChange,
    Money providerChange,
    long units,
    @Nullable String paymentId,
    @Nullable String reference,
    @Nullable String reason) {
  private static final String DEADLINE = "deadline ";
  private static final String TERM = "term ";

  /** The kind of an {@link OrderHistoryType#OTHER_CHANGE}. A minor version may add constants. */
  public enum OtherChange {
    /** The payment deadline was set to {@link OrderHistoryEntry#newDeadline}. */
    DEADLINE,
    /** A shipment's reference was changed. */
    SHIPMENT_REFERENCE,
    /** A pending refund was retried. */
    REFUND_RETRY,
    /** The payment term was set to {@link OrderHistoryEntry#newTermDays}. */
    TERM
  }

  /**
   * Returns the kind of an {@code OTHER_CHANGE}; empty for other types, or if it was not stored.
   */
  public Optional<OtherChange> otherChange() {
    if (type != OrderHistoryType.OTHER_CHANGE || reference == null) {
      return Optional.empty();
    }
    return switch (reference) {
      case "shipment reference" -> Optional.of(OtherChange.SHIPMENT_REFERENCE);
      case "refund retry" -> Optional.of(OtherChange.REFUND_RETRY);
      default ->
          newDeadline()
              .map(deadline -> OtherChange.DEADLINE)
              .or(() -> newTermDays().map(days -> OtherChange.TERM));
    };
  }

  /** Returns the deadline that {@link Orders#changeDeadline} set in this step; otherwise empty. */
  public Optional<Instant> newDeadline() {
    return note(DEADLINE).map(Instant::parse);
  }

  /**
   * Returns the term that {@link Orders#acceptOnTerms} gave an already accepted order in this step;
   * otherwise empty.
   */
  public Optional<Integer> newTermDays() {
    return note(TERM).map(Integer::valueOf);
  }

  private Optional<String> note(String prefix) {
    return type == OrderHistoryType.OTHER_CHANGE
            && reference != null
            && reference.startsWith(prefix)
        ? Optional.of(reference.substring(prefix.length()))
        : Optional.empty();
  }

  /**
   * Returns the order that this one has {@linkplain Checkout#replacing replaced}, in its {@code
   * PLACED} entry; otherwise empty.
   */
  public Optional<OrderId> replaces() {
    return linkedOrder(OrderHistoryType.PLACED);
  }

  /**
   * Returns the order that has replaced this one, in its {@code CANCELLED} entry; otherwise empty.
   */
  public Optional<OrderId> replacedBy() {
    return linkedOrder(OrderHistoryType.CANCELLED);
  }

  private Optional<OrderId> linkedOrder(OrderHistoryType entry) {
    return type == entry && reference != null
        ? Optional.of(OrderId.of(reference))
        : Optional.empty();
  }
}
