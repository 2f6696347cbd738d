package io.orderingengine.spi;

import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import org.jspecify.annotations.Nullable;

/**
 * The values of {@code event.subtype}. Some stand for an {@link EventSubtype}. The others replace
 * the row's type; see {@link EventRow#toEvent}.
 */
public enum StoredSubtype {
  /** Stands for {@link EventType#COUPON_RENAMED}. */
  COUPON_RENAMED(EventType.COUPON_RENAMED),
  /** Stands for {@link EventType#COUPON_END_CHANGED}. */
  COUPON_END_CHANGED(EventType.COUPON_END_CHANGED),
  /** Stands for {@link EventType#ORDER_COUPON_RETURNED}. */
  COUPON_RETURNED(EventType.ORDER_COUPON_RETURNED),
  /** Stands for {@link EventType#PURCHASE_LIMIT_CHANGED}. */
  LIMIT_CHANGED(EventType.PURCHASE_LIMIT_CHANGED),
  /** Stands for {@link EventType#ORDER_DEADLINE_CHANGED}. */
  DEADLINE_CHANGED(EventType.ORDER_DEADLINE_CHANGED),
  /** Stands for {@link EventSubtype#COUPON_CHANGED}. */
  COUPON_CHANGED(null),
  /** Stands for {@link EventSubtype#REPLACED}. */
  REPLACED(null),
  /** Stands for {@link EventSubtype#THROUGH_PROVIDER}. */
  THROUGH_PROVIDER(null),
  /** Stands for {@link EventSubtype#PAYMENT_CORRECTED}. */
  PAYMENT_CORRECTED(null);

  /** The event's type, or null if the row has it. */
  final @Nullable EventType type;

  StoredSubtype(@Nullable EventType type) {
    this.type = type;
  }
}
