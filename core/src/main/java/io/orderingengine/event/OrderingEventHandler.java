package io.orderingengine.event;

/**
 * Forwards events to another system. The handler is called concurrently, so it must be thread-safe.
 * The handler should also respond to interrupts or use its own timeouts: if 100 handler threads are
 * blocked past the delivery timeout, event delivery pauses.
 */
@FunctionalInterface
public interface OrderingEventHandler {
  /**
   * Handles an event. The event counts as delivered when this method returns. An event can be
   * delivered more than once, so the receiving system should deduplicate events by id.
   *
   * @throws Exception if the event could not be forwarded; it is retried later
   */
  void handle(OrderingEvent event) throws Exception;
}
