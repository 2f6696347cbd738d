package io.orderingengine.internal.order.model;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/**
 * Decides how long an overdue order waits for an open payment whose state is unknown. The period
 * begins with the first check that fails or finds no closer, so an earlier outage does not use it
 * up. After an outage within the period, at least {@link #AFTER_OUTAGE} remains. Rare maintenance
 * runs look like outages, so the number of such extensions is limited.
 *
 * <p>After a failed check, the next one is at the end of the period at the latest. Only a failure
 * after the period moves the next check far beyond any lease.
 *
 * @param hasCloser whether this process can ask the provider. If so, it asks once more after the
 *     period, before the order expires
 */
public record GracePeriod(Duration length, boolean hasCloser) {
  public static final int MAX_EXTENSIONS = 3;

  /** How long a check keeps other processes away. It is longer than any provider call. */
  public static final Duration LEASE = Duration.ofMinutes(5);

  private static final Duration LEASE_WITH_CLOCK_SKEW = LEASE.multipliedBy(2);
  private static final Duration MIN_BACKOFF = Duration.ofSeconds(10);
  private static final Duration MAX_BACKOFF = Duration.ofHours(1);

  /** How late a check must be to count as the first one after an outage. */
  private static final Duration OUTAGE = Duration.ofHours(3);

  private static final Duration AFTER_OUTAGE = MAX_BACKOFF.multipliedBy(2);

  /**
   * Returns the payment after a failed check: its period begins, and the next check is scheduled.
   */
  OpenPayment afterFailure(OpenPayment payment, Instant deadline, Instant now) {
    Instant start = start(payment, deadline, now);
    Duration left = length.minus(Duration.between(start, now));
    Duration delay =
        isOver(start, now) ? MAX_BACKOFF : Collections.min(List.of(left, backoff(start, now)));
    return begun(payment, deadline, now).checkedAt(now.plus(delay).truncatedTo(ChronoUnit.MICROS));
  }

  private static OpenPayment begun(OpenPayment payment, Instant deadline, Instant now) {
    return payment.failingSince(deadline).isPresent()
        ? payment
        : payment.graceFrom(start(payment, deadline, now), 0);
  }

  /** Returns when the period began, or when it begins if a check fails now. */
  private static Instant start(OpenPayment payment, Instant deadline, Instant now) {
    return payment
        .failingSince(deadline)
        .orElse(Collections.max(List.of(now, payment.openedAt().plus(1, ChronoUnit.MICROS))));
  }

  /**
   * Moves the period forward if an outage has left too little of it. Without a closer, a check is
   * late only if another process has scheduled it.
   */
  OpenPayment extended(OpenPayment payment, Instant deadline, Instant now) {
    Instant start = payment.failingSince(deadline).orElse(null);
    if (start == null || payment.extensions() == MAX_EXTENSIONS) {
      return payment;
    }
    boolean isLate = payment.isDue(now.minus(OUTAGE)) && (hasCloser || !payment.isDue(start));
    Instant end = now.plus(Collections.min(List.of(length, AFTER_OUTAGE)));
    Instant moved = end.minus(length).truncatedTo(ChronoUnit.SECONDS);
    return isLate && moved.isAfter(start)
        ? payment.graceFrom(moved, payment.extensions() + 1)
        : payment;
  }

  /**
   * Returns the payment after a process without a closer has begun or extended its period. The
   * check stays due, for a process that has one. A check beyond any backoff was scheduled by a
   * clock that was ahead, and becomes due.
   */
  OpenPayment withoutCheck(OpenPayment payment, Instant deadline, Instant now) {
    if (!payment.isDue(now.plus(MAX_BACKOFF).plus(LEASE_WITH_CLOCK_SKEW))) {
      return payment.checkedAt(now);
    } else if (hasCloser) {
      return payment;
    }
    OpenPayment extended = extended(payment, deadline, now);
    if (!extended.equals(payment)) {
      return extended.checkedAt(now);
    }
    return payment.isDue(now) ? begun(payment, deadline, now) : payment;
  }

  /**
   * Returns how long an order must be overdue before it can {@linkplain #needsStep need a step}.
   */
  public Duration timeWithoutStep() {
    return hasCloser ? Collections.min(List.of(length, MAX_BACKOFF)) : Duration.ZERO;
  }

  /** Returns whether an overdue order expires now, or a period must begin or be extended. */
  public boolean needsStep(List<OpenPayment> payments, Instant deadline, Instant now) {
    return payments.stream().anyMatch(each -> !withoutCheck(each, deadline, now).equals(each))
        || payments.stream().allMatch(each -> isGivenUp(each, deadline, now));
  }

  /** Returns whether the payment no longer keeps its order. A running check always keeps it. */
  boolean isGivenUp(OpenPayment payment, Instant deadline, Instant now) {
    boolean hasFailedAfterwards = !payment.isDue(now.plus(LEASE_WITH_CLOCK_SKEW));
    return payment.failingSince(deadline).filter(start -> isOver(start, now)).isPresent()
        && withoutCheck(payment, deadline, now).equals(payment)
        && (hasFailedAfterwards || (!hasCloser && payment.isDue(now)));
  }

  /** Returns half the time for which checks have failed, within the bounds of the backoff. */
  static Duration backoff(Instant since, Instant now) {
    Duration half = Duration.between(since, now).dividedBy(2);
    return Collections.min(List.of(MAX_BACKOFF, Collections.max(List.of(MIN_BACKOFF, half))));
  }

  private boolean isOver(Instant start, Instant now) {
    return Duration.between(start, now).compareTo(length) >= 0;
  }
}
