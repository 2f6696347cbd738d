package io.orderingengine.internal.command.ledger;

import io.orderingengine.check.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The retry state of one refund: attempt count, lease, backoff and last error. {@link
 * RefundScheduler} coordinates the refunds of a whole order.
 */
public final class RefundRetryState {
  public static final int MAX_ATTEMPTS = 10;
  private static final int MAX_ERROR = 255;
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMinutes(1), Duration.ofMinutes(512));

  private long count;
  private @Nullable Instant unresolvedSince;
  private @Nullable Instant leasedUntil;
  private @Nullable Instant retryAt;
  private @Nullable String lastError;

  RefundRetryState() {}

  RefundRetryState(
      long count,
      @Nullable Instant unresolvedSince,
      @Nullable Instant leasedUntil,
      @Nullable Instant retryAt,
      @Nullable String lastError) {
    this.count = count;
    this.unresolvedSince = unresolvedSince;
    this.leasedUntil = leasedUntil;
    this.retryAt = retryAt;
    this.lastError = lastError;
  }

  long count() {
    return count;
  }

  /** Returns the start time of the first request whose outcome is unknown, or null. */
  @Nullable Instant unresolvedSince() {
    return unresolvedSince;
  }

  public @Nullable Instant leasedUntil() {
    return leasedUntil;
  }

  @Nullable Instant retryAt() {
    return retryAt;
  }

  @Nullable String lastError() {
    return lastError;
  }

  boolean isExhausted() {
    return count >= MAX_ATTEMPTS;
  }

  boolean isLeased(Instant now) {
    return leasedUntil != null && now.isBefore(leasedUntil);
  }

  boolean isHeldBy(RefundScheduler.Lease lease) {
    return lease.until().equals(leasedUntil);
  }

  /** Returns whether the refund has never been attempted and is not claimed. */
  public boolean isUntouched() {
    return count == 0 && leasedUntil == null && lastError == null;
  }

  boolean isBackingOff(Instant now) {
    return retryAt != null && now.isBefore(retryAt);
  }

  /**
   * Leases the refund for a provider call. The lease blocks other senders, and also blocks
   * operators.
   */
  public void lease(Instant until) {
    leasedUntil = until;
    retryAt = null;
  }

  /**
   * Claims the refund until the given time, or releases the claim if {@code until} is null. Unlike
   * a lease, a claim blocks only other senders, not operators.
   */
  public void claim(@Nullable Instant until) {
    leasedUntil = until;
    retryAt = until;
  }

  void endLease() {
    leasedUntil = null;
  }

  /**
   * Counts a new request, and returns the start time of the first request whose outcome is unknown.
   */
  Instant begin(Instant now) {
    count++;
    unresolvedSince = Objects.requireNonNullElse(unresolvedSince, now);
    return unresolvedSince;
  }

  void resolve() {
    unresolvedSince = null;
  }

  /** Marks a reported refund as the possible result of the request sent at {@code requestedAt}. */
  void markCandidateFor(@Nullable Instant requestedAt) {
    unresolvedSince = requestedAt;
  }

  /**
   * Raises the attempt count to at least {@code earlier}. Used to carry over the count of a
   * preceding refund.
   */
  void raiseCountTo(long earlier) {
    count = Math.max(count, earlier);
  }

  /** Counts an attempt that sent no request. */
  void countUnsent() {
    count++;
  }

  /**
   * Schedules a retry with exponential backoff, starting at one minute. The retry is never before
   * the end of the lease.
   */
  void backOff(String error, Instant now) {
    // The count is zero if an operator restarted the refund while an overdue attempt was running.
    Instant next = now.plus(BACKOFF.delay(Math.max(1, count)));
    retryAt = leasedUntil != null && leasedUntil.isAfter(next) ? leasedUntil : next;
    setError(error);
  }

  private void setError(String error) {
    lastError =
        error
            .substring(0, Math.min(error.length(), MAX_ERROR))
            .replaceAll("[\\p{Cntrl}\\p{Cs}]", " ");
  }

  /** Copies the attempt count, retry time and last error from the refund being replaced. */
  void continueFrom(RefundRetryState earlier) {
    count = earlier.count;
    retryAt = earlier.retryAt;
    lastError = earlier.lastError;
  }

  /** Delays the next attempt until the retry time of another refund. */
  void waitFor(RefundRetryState other) {
    retryAt = other.retryAt;
  }

  /** Stops automatic retries, so that an operator must handle the refund. */
  void giveUp(String error) {
    count = MAX_ATTEMPTS;
    setError(error);
  }

  /**
   * Resets the attempt count and the backoff. The next attempt can start as soon as the lease ends.
   */
  void restart() {
    count = 0;
    retryAt = leasedUntil;
  }
}
