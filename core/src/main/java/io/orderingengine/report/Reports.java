package io.orderingengine.report;

import io.orderingengine.event.DelayedEvents;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneId;

/**
 * Reports on the whole shop: its totals, and the work that is open. All lists are ordered by
 * creation time. Thread-safe.
 */
public interface Reports {
  /**
   * Returns the totals of each day of a period. They are calculated from the orders' rows, so they
   * include older and imported orders. The time grows with the orders in the period, and on H2 and
   * in memory with the whole shop: cache the result if you show it often.
   *
   * @param first the first day
   * @param last the last day, inclusive; a period has at most {@link PeriodTotals#MAX_DAYS} days
   * @param zone the shop's time zone, in which the days begin
   * @throws ArithmeticException if a sum overflows a {@code long}
   */
  PeriodTotals totals(LocalDate first, LocalDate last, ZoneId zone);

  /** Counts the items of the lists. The call uses indexes, and suits a health check. */
  OpenWork openWork();

  /**
   * Returns a page of the pending refunds that {@linkplain PendingRefund.Status#NEEDS_OPERATOR need
   * an operator}, or have been pending for an hour.
   */
  Page<PendingRefund> stuckRefunds(PageRequest request);

  /**
   * Returns a page of the paid or cancelled orders that have an {@linkplain Order#toPay amount due}
   * after a chargeback or another reversal. An order leaves the list when the customer pays again,
   * the provider reinstates the money, or the shop {@linkplain
   * io.orderingengine.payment.Payments#writeOff writes the amount off}.
   *
   * <p>A written-off order returns to the list after a reversal, a higher amount due or a voided
   * shipment.
   */
  Page<Order> reversedOrders(PageRequest request);

  /**
   * Returns a page of the paid orders that still reserve units, although all their money was
   * refunded, or all their provider money was refunded outside the engine. An order leaves the list
   * when it is cancelled, or when its remaining units are shipped or refunded.
   */
  default Page<Order> refundedUnshippedOrders(PageRequest request) {
    throw new UnsupportedOperationException("these reports do not list refunded orders");
  }

  /**
   * Returns a page of the {@linkplain io.orderingengine.order.OrderState#SHIPPED_UNPAID shipped,
   * unpaid} orders whose payment the shop still pursues. An order leaves the list when it is paid,
   * returned or {@linkplain io.orderingengine.payment.Payments#writeOff written off}. Waiting for
   * an invoice is normal, so {@link #openWork} does not count these orders.
   */
  default Page<Order> unpaidInvoices(PageRequest request) {
    throw new UnsupportedOperationException("these reports do not list invoices");
  }

  /**
   * Returns a page of the unpaid orders that should have expired at least five minutes ago. They
   * keep their stock reserved, because no process runs {@code engine.maintenance()}, or because the
   * checks of their open payments have failed, or found no closer, for five minutes. Other orders
   * with open payments are listed once they are overdue by the length of the grace period.
   */
  Page<Order> overdueOrders(PageRequest request);

  /** Returns a page of the product options that have a shortage. */
  Page<Shortage> shortages(PageRequest request);

  /** Returns a page of the {@linkplain DelayedEvents#isSetAside dead letters}. */
  Page<DelayedEvents> deadLetters(PageRequest request);
}
