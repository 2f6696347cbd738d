package io.orderingengine.internal.command.ledger;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The attempts to send one refund. {@link RefundAttempts} has the rules for a whole order. */
public final class Attempts {
  public static final int MAX = 10;
  private static final int MAX_ERROR = 255;

  private long count;
  private @Nullable Instant unresolvedSince;
  private @Nullable Instant leasedUntil;
  private @Nullable Instant retryAt;
  private @Nullable String lastError;

  Attempts() {}

  Attempts(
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

  /** Returns when the first request with an unknown outcome began, or null. */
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

  boolean areExhausted() {
    return count >= MAX;
  }

  boolean isLeased(Instant now) {
    return leasedUntil != null && now.isBefore(leasedUntil);
  }

  boolean isUnder(RefundAttempts.Lease lease) {
    return lease.until().equals(leasedUntil);
  }

  /** Returns whether no sender has tried or claimed the refund. */
  public boolean areUntouched() {
    return count == 0 && leasedUntil == null && lastError == null;
  }

  boolean isBackingOff(Instant now) {
    return retryAt != null && now.isBefore(retryAt);
  }

  /** Keeps other senders and operators away while a provider call runs. */
  public void lease(Instant until) {
    leasedUntil = until;
    retryAt = null;
  }

  /** Keeps other senders away, but no operator. Null ends the claim. */
  public void claim(@Nullable Instant until) {
    leasedUntil = until;
    retryAt = until;
  }

  void endLease() {
    leasedUntil = null;
  }

  /** Counts a request, and returns since when the outcome is unknown. */
  Instant begin(Instant now) {
    count++;
    unresolvedSince = Objects.requireNonNullElse(unresolvedSince, now);
    return unresolvedSince;
  }

  void resolve() {
    unresolvedSince = null;
  }

  /** Marks a reported refund as the possible result of the request that began at this time. */
  void mayAnswer(@Nullable Instant requestedAt) {
    unresolvedSince = requestedAt;
  }

  /** Continues the count of the refund that this one follows. */
  void countAtLeast(long earlier) {
    count = Math.max(count, earlier);
  }

  /** Counts an attempt that sent no request. */
  void countUnsent() {
    count++;
  }

  /** Schedules a retry. The delay starts at one minute, doubles, and outlasts the lease. */
  void backOff(String error, Instant now) {
    Instant next = now.plus(Duration.ofMinutes(1L << (Math.min(count, MAX) - 1)));
    retryAt = leasedUntil != null && leasedUntil.isAfter(next) ? leasedUntil : next;
    setError(error);
  }

  private void setError(String error) {
    lastError =
        error
            .substring(0, Math.min(error.length(), MAX_ERROR))
            .replaceAll("[\\p{Cntrl}\\p{Cs}]", " ");
  }

  /** Continues the attempts of a refund that this one renews. */
  void continueFrom(Attempts earlier) {
    count = earlier.count;
    retryAt = earlier.retryAt;
    lastError = earlier.lastError;
  }

  /** Waits for the next retry of another refund. */
  void waitFor(Attempts other) {
    retryAt = other.retryAt;
  }

  /** Leaves the refund to an operator. */
  void giveUp(String error) {
    count = MAX;
    setError(error);
  }

  /** Starts counting again. The next attempt waits only for the lease. */
  void restart() {
    count = 0;
    retryAt = leasedUntil;
  }
}
