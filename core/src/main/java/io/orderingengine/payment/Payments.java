package io.orderingengine.payment;

import io.orderingengine.check.CanIgnoreReturnValue;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;

/**
 * The ledger of each order's provider payments. Record every event that the provider reports:
 *
 * <pre>{@code
 * engine.payments().record(orderId, PaymentEvent.received("pi_1", total)).orElseThrow();
 * engine.payments().record(orderId, PaymentEvent.refunded("pi_1", "re_1", amount)).orElseThrow();
 * }</pre>
 *
 * <p>A payment holds what it has received, less its refunds and chargebacks. If an order holds less
 * than the shop may keep, the difference is {@linkplain Order#toPay due} from the customer. If it
 * holds more, the difference is a {@link PendingRefund}, which {@code engine.maintenance()} sends
 * through the {@link RefundHandler}. Both amounts depend only on the set of events, so webhooks may
 * arrive twice and in any order. Thread-safe.
 *
 * <p>The first recorded event turns on refund tracking for all engines of the shop. All methods but
 * {@link #history} throw an {@link IllegalStateException} if the engine was built with {@code
 * repayments(false)}, or if the shop has provider payments whose refunds were never tracked.
 */
public interface Payments {
  /**
   * Records an event. A placed order becomes paid once it holds enough. Money that is too much or
   * arrives after a cancellation becomes a pending refund; the event is still accepted. Repeating
   * an event changes nothing.
   *
   * <p>Rejections, in the order in which they are checked: {@link OrderNotFound}, {@link
   * PaymentOfAnotherOrder}, {@link ConflictingPaymentEvent}, {@link AmountOutOfRange}.
   */
  Outcome<Order> record(OrderId orderId, PaymentEvent event);

  /**
   * Returns an order's events, oldest first. A payment has one {@code RECEIVED} event, with its
   * largest total. Money that was returned through the deprecated calls appears as a refund.
   */
  List<RecordedPaymentEvent> history(OrderId orderId);

  /** Returns the refunds that are owed for an order, oldest first. */
  List<PendingRefund> pendingRefunds(OrderId orderId);

  /** Returns one page of all refunds that are owed, ordered by the time since when they are. */
  Page<PendingRefund> pendingRefunds(PageRequest request);

  /**
   * Sends pending refunds through the handler, on the calling thread. Call it every minute, from
   * any number of processes: an order has at most one attempt in flight. If the handler throws, the
   * error is stored with the refund, and a later call tries again. The pause doubles each time, and
   * after ten attempts the refund {@linkplain PendingRefund.Status#NEEDS_OPERATOR needs an
   * operator}.
   *
   * @param max the maximum number of attempts, 1 to 1,000
   * @return the number of attempts, successful or not; call again if it equals {@code max}
   * @throws UnsupportedOperationException if the calling thread has a transaction open
   * @deprecated Set {@code refundHandler} on the engine's builder, and use {@code
   *     engine.maintenance()}.
   */
  @Deprecated
  @CanIgnoreReturnValue
  int sendRefunds(RefundHandler handler, int max);

  /**
   * Lets the maintenance try a refund as soon as the {@link RefundHandler#lease} of the last
   * attempt has ended. If the refund needs an operator and the provider cannot list its events,
   * first check that earlier attempts for the order moved no money, or record their refunds.
   *
   * <p>Rejections: {@link RefundNotPending}, {@link RefundInProgress}.
   */
  Outcome<Order> retryRefund(long refundId);

  /**
   * Records that an operator has paid a refund without the provider, such as by bank transfer.
   * Repeating the call changes nothing. A refund made in the provider's dashboard needs no such
   * call, because its webhook records it.
   *
   * <p>Rejections: {@link RefundNotPending}, {@link RefundInProgress}.
   */
  Outcome<Order> recordManualRefund(long refundId);

  /**
   * Returns a view whose commands change an order only if it has this version, like {@link
   * io.orderingengine.order.Orders#ifVersion}. Use it for what an operator enters, not for
   * webhooks.
   */
  Payments ifVersion(long version);

  /**
   * Returns a view whose commands store a reason with their change, like {@link
   * io.orderingengine.order.Orders#withReason}.
   *
   * @param reason 1 to 255 characters
   */
  Payments withReason(String reason);
}
