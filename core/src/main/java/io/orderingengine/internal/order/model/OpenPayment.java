package io.orderingengine.internal.order.model;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A provider payment that has started and might still succeed.
 *
 * @param checkAt when maintenance asks the provider to close the payment. During a check, this is
 *     the end of a short lease
 * @param graceStart when the {@link GracePeriod} began, or null. It no longer counts once the
 *     deadline has moved past it
 * @param extensions how often an outage has moved {@code graceStart} forward
 */
public record OpenPayment(
    String id, Instant openedAt, Instant checkAt, @Nullable Instant graceStart, int extensions) {

  OpenPayment checkedAt(Instant next) {
    return new OpenPayment(id, openedAt, next, graceStart, extensions);
  }

  OpenPayment graceFrom(Instant start, int nextExtensions) {
    return new OpenPayment(id, openedAt, checkAt, start, nextExtensions);
  }

  boolean isDue(Instant time) {
    return !time.isBefore(checkAt);
  }

  /** Returns when a check first failed or found no closer since the order's deadline. */
  public Optional<Instant> failingSince(Instant deadline) {
    return Optional.ofNullable(graceStart).filter(start -> !start.isBefore(deadline));
  }
}
