package io.orderingengine.report;

import io.orderingengine.order.Order;
import io.orderingengine.payment.RecordedPaymentEvent;
import java.util.List;

/**
 * An order with its payment events of a period; see {@link Reports#paymentEvents}. Immutable.
 *
 * @param order the order as it is now
 * @param events at least one, oldest first
 */
public record OrderPayments(Order order, List<RecordedPaymentEvent> events) {
  /** Creates an instance with an immutable copy of the events. */
  public OrderPayments {
    events = List.copyOf(events);
  }
}
