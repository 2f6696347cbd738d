package io.orderingengine.internal;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import org.jspecify.annotations.Nullable;

/** The deprecated methods of {@link Orders} that record a provider payment. Thread-safe. */
public interface PaymentConfirmations {
  /**
   * Records a payment of exactly the amount due for a placed order, and rejects any other payment.
   *
   * @param amount the amount paid, or null to assume the amount due
   */
  Outcome<Order> confirm(OrderId orderId, String reference, @Nullable Money amount);

  Outcome<Order> report(OrderId orderId, String reference, Money amount);
}
