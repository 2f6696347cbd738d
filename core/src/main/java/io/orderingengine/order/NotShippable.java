package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order or its edit is unpaid, it is cancelled, its payment was reversed, or it has no units
 * left to ship.
 *
 * @param orderId the order
 * @param status the order's status
 */
public record NotShippable(OrderId orderId, OrderStatus status) implements Rejection {
  @Override
  public String code() {
    return "NOT_SHIPPABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s %s.".formatted(orderId, why());
  }

  private String why() {
    if (status == OrderStatus.CANCELLED) {
      return "is cancelled; if its parcel has left, subtract the restocked units with adjustStock,"
          + " or count them with setStockOnHand if they were sold again";
    }
    return status == OrderStatus.PLACED
        ? "is unpaid, or has nothing left to ship; to ship before payment, call acceptUnpaid, or dropEdit if an edit is pending"
        : "has nothing left to ship, or its payment was reversed; record a parcel that has left"
            + " with NewShipment.alreadyLeft(), or with adjustStock if its units were refunded";
  }
}
