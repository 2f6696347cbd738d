package io.orderingengine.spring.console;

import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.EventType;
import io.orderingengine.spi.EventDelayRow;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Delayed events with the same cause: their reasons differ only in numbers, such as "timeout after
 * 5003 ms" and "timeout after 5001 ms". Events that were set aside form a separate group, because
 * they are not retried automatically.
 *
 * @param events at least one, the oldest first
 */
record DelayCause(List<DelayedEvents> events) {
  private record Key(String cause, boolean isSetAside) {
    static Key of(DelayedEvents events) {
      String reason = Objects.requireNonNullElse(events.reason(), "");
      return new Key(EventDelayRow.cause(reason), events.isSetAside());
    }
  }

  /** Groups events, given oldest first, by cause. Returns the most frequent cause first. */
  static List<DelayCause> of(List<DelayedEvents> delayed) {
    return delayed.stream().collect(Collectors.groupingBy(Key::of)).values().stream()
        .map(DelayCause::new)
        .sorted(
            Comparator.comparingInt((DelayCause cause) -> -cause.events.size())
                .thenComparing(DelayCause::since))
        .toList();
  }

  Instant since() {
    return events.get(0).createdAt();
  }

  /** The newest event's reason, because its numbers are the most current. */
  @Nullable String reason() {
    return events.get(events.size() - 1).reason();
  }

  /** The types of the events that failed. */
  String types(PageContext context) {
    return events.stream()
        .map(DelayedEvents::type)
        .filter(Objects::nonNull)
        .map(context::label)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns a few examples. Order events come first: they tell an operator more than user or stock
   * events.
   */
  List<DelayedEvents> examples(int most) {
    return events.stream()
        .sorted(Comparator.comparing((DelayedEvents each) -> !isOfOrder(each)))
        .limit(most)
        .toList();
  }

  private static boolean isOfOrder(DelayedEvents events) {
    EventType type = events.type();
    return type != null && type.toString().startsWith("ORDER_");
  }

  /** The time of the next retry, or null if the events were set aside. */
  @Nullable Instant retryAt() {
    return events.stream()
        .map(DelayedEvents::retryAt)
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }
}
