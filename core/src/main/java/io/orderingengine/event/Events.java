package io.orderingengine.event;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Optional;

/**
 * Monitors and retries the delivery of events from the transactional outbox. Each event is written
 * in the same transaction as the change that it describes. The engine's maintenance passes the
 * event to a handler and then deletes the event. Thread-safe.
 *
 * <p>Each event is delivered at least once. If the process dies or the database becomes unreachable
 * before a handled event is deleted, the event is delivered again.
 *
 * <p>The events of one order are delivered sequentially, in version order; events of different
 * orders are delivered concurrently. Any number of processes can deliver at the same time.
 *
 * <p>A failed event blocks only the later events of the same order, and is retried with exponential
 * backoff. After the last attempt, the event and the events that it blocks become dead letters,
 * which are kept until they are {@linkplain #retry retried} manually.
 *
 * <p>During an upgrade or after a rollback, a process can find an event whose type or subtype only
 * a newer version has. With the JDBI store, the events of the same order or other subject wait for
 * a newer process, and all other events are delivered. {@link #waiting} counts the waiting events,
 * which do not become dead letters.
 *
 * <p>A command writes events if they were switched on when the command began. If the command joins
 * a transaction at REPEATABLE READ or above, the time of that transaction's snapshot counts
 * instead.
 *
 * <p>Only the engine implements this interface, and any version may add methods.
 */
public interface Events {
  /**
   * Returns the number of undelivered events, including failed deliveries, and the creation time of
   * the oldest event. Use it to monitor the backlog.
   */
  WaitingEvents waiting();

  /** Returns one page of failed deliveries, including dead letters. */
  Page<DelayedEvents> delayed(PageRequest request);

  /** Returns an order's failed delivery, or empty if there is none. */
  Optional<DelayedEvents> delayed(OrderId orderId);

  /**
   * Resets the failure count of a failed delivery and retries the delivery now, even if the events
   * are dead letters. Has no effect while a handler is processing the first of these events.
   *
   * @return false if the events have since been delivered
   */
  boolean retry(DelayedEvents events);

  /**
   * Retries all failed deliveries now, as {@link #retry} does for one subject.
   *
   * @return the number of subjects, such as orders, whose events are retried
   */
  int retryAll();

  /**
   * Returns the top-up whose payment, payout or returned payout has caused an event of a balance.
   * Such an event's subject is the user, so its {@link OrderingEvent#orderId} is null.
   *
   * @return empty unless the event has the subtype {@link EventSubtype#THROUGH_PROVIDER} or the
   *     type {@link EventType#PAYOUT_RETURNED}
   */
  Optional<OrderId> topUpOf(OrderingEvent event);
}
