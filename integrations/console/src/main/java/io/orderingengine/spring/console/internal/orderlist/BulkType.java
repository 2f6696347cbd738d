package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.Clock;

/** The actions that an operator can apply to many orders, with their codes and labels. */
public enum BulkType {
  CANCEL(
      "cancel-orders",
      Message.CANCEL_ORDERS,
      Message.CANCEL_COUNT,
      OrderState.CANCELLED,
      BulkCancellation::new),
  REFUND(
      "refund-orders",
      Message.REFUND_ORDERS,
      Message.REFUND_COUNT,
      OrderState.REFUNDED,
      BulkRefund::new),
  REFUND_UNITS(
      "refund-units",
      Message.REFUND_UNITS,
      Message.REFUND_COUNT,
      OrderState.REFUNDED,
      BulkUnitRefund::new),
  SHIP(
      "ship-orders",
      Message.SHIP_ORDERS,
      Message.SHIP_COUNT,
      OrderState.SHIPPED,
      BulkShipment::new);

  public final String code;
  final Message title;
  final Message button;

  /** The state that labels the number of changed orders. */
  final OrderState result;

  @SuppressWarnings("ImmutableEnumChecker") // a constructor reference
  private final Factory factory;

  private interface Factory {
    BulkCommand create(OrderingEngine engine, Clock clock, PageContext context);
  }

  BulkType(String code, Message title, Message button, OrderState result, Factory factory) {
    this.code = code;
    this.title = title;
    this.button = button;
    this.result = result;
    this.factory = factory;
  }

  BulkCommand command(OrderingEngine engine, Clock clock, PageContext context) {
    return factory.create(engine, clock, context);
  }
}
