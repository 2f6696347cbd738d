package io.orderingengine.event;

/**
 * Forwards events to another system. The handler is called concurrently, so it must be thread-safe.
 * It should respond to interrupts or use its own timeouts, because delivery pauses while 100
 * handler threads are stuck.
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
