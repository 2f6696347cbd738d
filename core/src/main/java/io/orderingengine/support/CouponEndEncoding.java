package io.orderingengine.support;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of the epoch in a coupon's end times. Unlike the current time, the epoch has passed
 * on every clock.
 *
 * <ul>
 *   <li>In {@code issueUntil} alone: issuing has stopped, and the issued coupons stay usable.
 *   <li>Also in {@code usableUntil}: the coupon was imported from a shop that had deleted it.
 * </ul>
 */
public final class CouponEndEncoding {
  /** The end of a period that was closed without a date. */
  public static final Instant CLOSED = Instant.EPOCH;

  private CouponEndEncoding() {}

  /** Returns whether the end is the mark of a closed period, and not a date. */
  public static boolean isClosed(@Nullable Instant end) {
    return CLOSED.equals(end);
  }

  /** Returns whether issuing has stopped for a coupon that was not deleted. */
  public static boolean hasStoppedIssuing(
      @Nullable Instant issueUntil, @Nullable Instant usableUntil) {
    return isClosed(issueUntil) && !isClosed(usableUntil);
  }

  /**
   * Returns {@code usableUntil} after issuing stops. A deleted coupon loses its mark, but stays
   * expired.
   */
  public static @Nullable Instant usableUntilAfterStop(@Nullable Instant usableUntil) {
    return isClosed(usableUntil) ? CLOSED.plus(1, ChronoUnit.MICROS) : usableUntil;
  }
}
