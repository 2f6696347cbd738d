package io.orderingengine.spring;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Events;
import io.orderingengine.event.WaitingEvents;
import io.orderingengine.spring.console.BackgroundRead;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the number and age of undelivered events, for metrics and the health check. Thread-safe.
 */
final class EventBacklog {
  /** Delivery counts as stuck when an undelivered event reaches this age. */
  private static final Duration STUCK_AFTER = Duration.ofMinutes(10);

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final String THREAD = "ordering-engine-health";

  private final @Nullable Events events;
  private final Clock clock;
  private final BackgroundRead<WaitingEvents> waiting;
  private final BackgroundRead<DeliveryHealth> state;

  EventBacklog(OrderingEngine engine, Clock clock) {
    events = events(engine);
    this.clock = clock;
    waiting =
        new BackgroundRead<>(
            THREAD, () -> events == null ? new WaitingEvents(0, null) : events.waiting());
    state = new BackgroundRead<>(THREAD, this::readState);
  }

  private static @Nullable Events events(OrderingEngine engine) {
    try {
      return engine.events();
    } catch (IllegalStateException eventsDisabled) {
      return null;
    }
  }

  /** Returns whether the engine's events are enabled. */
  boolean isEnabled() {
    return events != null;
  }

  /** Returns the number of undelivered events, or NaN if it cannot be read in time. */
  double count() {
    return measured(events -> events.count());
  }

  /** Returns the age of the oldest undelivered event in milliseconds, or NaN. */
  double ageMillis() {
    return measured(events -> age(events.since()).toMillis());
  }

  private double measured(ToDoubleFunction<WaitingEvents> measure) {
    try {
      return measure.applyAsDouble(waiting.get(TIMEOUT));
    } catch (CompletionException unreadable) {
      return Double.NaN;
    }
  }

  private Duration age(@Nullable Instant since) {
    return since == null ? Duration.ZERO : Duration.between(since, clock.instant());
  }

  /** The health of event delivery, with the details for the health endpoint. */
  record DeliveryHealth(boolean isStuck, Map<String, Object> details) {}

  /**
   * Returns the health of event delivery.
   *
   * @throws CompletionException if the read fails or times out
   */
  DeliveryHealth state() {
    return state.get(TIMEOUT);
  }

  private DeliveryHealth readState() {
    if (events == null) {
      return new DeliveryHealth(false, Map.of("events", "off"));
    }
    WaitingEvents waiting = events.waiting();
    Duration age = age(waiting.since());
    List<DelayedEvents> delayed =
        events.delayed(PageRequest.newestFirst(PageRequest.MAX_SIZE)).items();
    long deadLetters = delayed.stream().filter(DelayedEvents::isSetAside).count();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("eventsWaiting", waiting.count());
    details.put("oldestWaitsForSeconds", age.toSeconds());
    details.put("ordersSetAside", deadLetters);
    delayed.stream()
        .map(DelayedEvents::reason)
        .filter(Objects::nonNull)
        .findFirst()
        .ifPresent(reason -> details.put("lastFailure", reason));
    return new DeliveryHealth(deadLetters > 0 || age.compareTo(STUCK_AFTER) > 0, details);
  }
}
