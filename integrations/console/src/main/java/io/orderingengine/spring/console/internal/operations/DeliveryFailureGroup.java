package io.orderingengine.spring.console.internal.operations;

import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.EventType;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spring.console.internal.page.PageContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A group of failed event deliveries with the same cause. Two error messages have the same cause if
 * they differ only in numbers, such as "timeout after 5003 ms" and "timeout after 5001 ms". Dead
 * letters are grouped separately, because they are not retried automatically.
 *
 * @param events the failed deliveries, oldest first; never empty
 */
record DeliveryFailureGroup(List<DelayedEvents> events) {
  private record Key(String cause, boolean isSetAside) {
    static Key of(DelayedEvents events) {
      String reason = Objects.requireNonNullElse(events.reason(), "");
      return new Key(EventDelayRow.cause(reason), events.isSetAside());
    }
  }

  /**
   * Groups failed deliveries by cause, largest group first. The input must be sorted oldest first.
   */
  static List<DeliveryFailureGroup> of(List<DelayedEvents> delayed) {
    return delayed.stream().collect(Collectors.groupingBy(Key::of)).values().stream()
        .map(DeliveryFailureGroup::new)
        .sorted(
            Comparator.comparingInt((DeliveryFailureGroup cause) -> -cause.events.size())
                .thenComparing(DeliveryFailureGroup::since))
        .toList();
  }

  Instant since() {
    return events.get(0).createdAt();
  }

  /**
   * Returns the error message of the newest event, because the numbers in that message are the most
   * recent.
   */
  @Nullable String reason() {
    return events.get(events.size() - 1).reason();
  }

  /** Returns the labels of the failed events' types, separated by commas. */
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
   * Returns a few of the failed deliveries as examples. Order events come first, because they are
   * more useful to an operator than user or stock events.
   */
  List<DelayedEvents> examples(int limit) {
    return events.stream()
        .sorted(Comparator.comparing((DelayedEvents each) -> !isOrderEvent(each)))
        .limit(limit)
        .toList();
  }

  private static boolean isOrderEvent(DelayedEvents events) {
    EventType type = events.type();
    return type != null && type.toString().startsWith("ORDER_");
  }

  /** Returns the time of the next retry, or null if the events are dead letters. */
  @Nullable Instant retryAt() {
    return events.stream()
        .map(DelayedEvents::retryAt)
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }
}
