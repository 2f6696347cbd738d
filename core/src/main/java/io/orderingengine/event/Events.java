package io.orderingengine.event;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Optional;

/**
 * Delivers events to other systems from a transactional outbox. Each change writes its event in the
 * same commit, and the event is deleted after a handler has processed it. The engine's maintenance
 * delivers the events; this interface monitors and retries them. Thread-safe.
 *
 * <p>Each event is delivered at least once. It is delivered again if the process dies, or the
 * database becomes unreachable, after the handler has returned and before the event is deleted. The
 * events of one order are delivered one by one, in the order of its versions; events of different
 * orders are delivered concurrently. Any number of processes can deliver at the same time.
 *
 * <p>A failed event delays only the later events of the same order. It is retried with growing
 * pauses. After the last attempt it is set aside, together with those later events.
 */
public interface Events {
  /**
   * Delivers waiting events, and returns when no more can be delivered now, or after 10,000 events.
   *
   * @return the number of delivered events
   * @throws UnsupportedOperationException if the calling thread has a transaction open
   * @deprecated Set {@code eventDelivery} on the engine's builder, and call {@code
   *     engine.maintenance().runOnce()}.
   */
  @Deprecated
  int deliver(Delivery delivery);

  /**
   * Starts a relay, which delivers all events, including those of other processes, until it is
   * closed.
   *
   * @deprecated Set {@code eventDelivery} on the engine's builder, and call {@code
   *     engine.maintenance().start()}.
   */
  @Deprecated
  EventRelay relay(Delivery delivery);

  /**
   * Returns the number of undelivered events, including delayed ones, and the time of the oldest,
   * for monitoring.
   */
  WaitingEvents waiting();

  /** One page of the events that could not be delivered yet. */
  Page<DelayedEvents> delayed(PageRequest request);

  /** The events of an order, if they could not be delivered yet. */
  Optional<DelayedEvents> delayed(OrderId orderId);

  /**
   * Retries delayed events now, whether or not they were set aside, and resets their failure count.
   * Does nothing while a handler is processing the first of them.
   *
   * @return false if they have been delivered in the meantime
   */
  boolean retry(DelayedEvents events);

  /**
   * {@linkplain #retry Retries} all delayed events now.
   *
   * @return of how many subjects, such as orders
   */
  int retryAll();
}
