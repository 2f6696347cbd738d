package io.orderingengine.internal.command.order;

import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.order.OrderReason;
import org.jspecify.annotations.Nullable;

/**
 * The type of change that an operation made to an order. Determines the event to publish and the
 * category of the stored reason.
 */
enum OrderChangeType {
  /**
   * The default type, for an operation that changed at most the order's amounts. The published
   * event depends on whether the order became paid.
   */
  MONEY(EventType.ORDER_MONEY_CHANGED, null, OrderReason.Change.PAYMENT),
  COUPON_CHANGED(
      EventType.ORDER_MONEY_CHANGED,
      EventSubtype.COUPON_CHANGED,
      OrderReason.Change.COUPON_CHANGED),
  DEADLINE_CHANGED(
      EventType.ORDER_MONEY_CHANGED, EventSubtype.DEADLINE_CHANGED, OrderReason.Change.PAYMENT),
  /**
   * Maintenance has postponed the payment deadline. No event is published, because existing
   * applications that never change a deadline would not expect one.
   */
  POSTPONED(null, null, OrderReason.Change.PAYMENT),
  WRITTEN_OFF(null, null, OrderReason.Change.PAYMENT),
  REFERENCE_CHANGED(null, null, OrderReason.Change.SHIPPED),
  ACCEPTED(EventType.ORDER_ACCEPTED, null, OrderReason.Change.ACCEPTED),
  SHIPPED(EventType.ORDER_SHIPPED, null, OrderReason.Change.SHIPPED),
  PARTLY_SHIPPED(EventType.ORDER_PARTLY_SHIPPED, null, OrderReason.Change.SHIPPED),
  SHIPMENT_VOIDED(EventType.ORDER_SHIPMENT_VOIDED, null, OrderReason.Change.SHIPMENT_VOIDED),
  REFUNDED(EventType.ORDER_REFUNDED, null, OrderReason.Change.REFUNDED),
  COUPON_RETURNED(
      EventType.ORDER_REFUNDED, EventSubtype.COUPON_RETURNED, OrderReason.Change.COUPON_RETURNED),
  EXCHANGED(EventType.ORDER_EXCHANGED, null, OrderReason.Change.EXCHANGED),
  CANCELLED(EventType.ORDER_CANCELLED, null, OrderReason.Change.CANCELLED),
  EXPIRED(EventType.ORDER_EXPIRED, null, OrderReason.Change.CANCELLED);

  final @Nullable EventType event;
  final @Nullable EventSubtype subtype;
  final OrderReason.Change reasonKind;

  OrderChangeType(
      @Nullable EventType event, @Nullable EventSubtype subtype, OrderReason.Change reasonKind) {
    this.event = event;
    this.subtype = subtype;
    this.reasonKind = reasonKind;
  }

  boolean isRefund() {
    return event == EventType.ORDER_REFUNDED;
  }
}
