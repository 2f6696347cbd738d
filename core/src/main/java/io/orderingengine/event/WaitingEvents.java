package io.orderingengine.event;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The backlog of undelivered events. Immutable.
 *
 * @param count the number of undelivered events, capped at {@value #MAX_COUNT}
 * @param since when the oldest undelivered event was written, or null if there is none
 */
public record WaitingEvents(int count, @Nullable Instant since) {
  /** The value at which {@code count} is capped. */
  public static final int MAX_COUNT = 1_000;
}
