package io.orderingengine.internal.order.ledger;

import io.orderingengine.support.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The retry state of one refund: attempt count, lease, backoff and last error. {@link
 * RefundScheduler} coordinates the refunds of a whole order.
 */
public final class RefundRetryState {
  public static final int MAX_ATTEMPTS = 10;
  private static final int MAX_ERROR = 255;
  private static final String SECOND_ID = "also reported as ";
  private static final String CHECKED = "an operator has checked whether this refund is new";
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMinutes(1), Duration.ofMinutes(512));

  /** How a refund relates to the engine's requests. The row stores only a count and a time. */
  enum Origin {
    /** Nothing links the refund to a request or to an operator. */
    UNREQUESTED,
    /** A request's outcome is unknown. The refund is that request, or its possible result. */
    UNCONFIRMED,
    /** The engine requested the refund, or an operator paid it, and no outcome is unknown. */
    CONFIRMED
  }

  private long count;
  private @Nullable Instant unresolvedSince;
  private @Nullable Instant leasedUntil;
  private @Nullable Instant retryAt;
  private @Nullable String lastError;

  public RefundRetryState() {}

  public RefundRetryState(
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

  public long count() {
    return count;
  }

  Origin origin() {
    return unresolvedSince != null
        ? Origin.UNCONFIRMED
        : wasAttempted() ? Origin.CONFIRMED : Origin.UNREQUESTED;
  }

  boolean wasAttempted() {
    return count > 0;
  }

  void markAttempted() {
    count = Math.max(count, 1);
  }

  /** Returns whether {@link #markCandidateFor} was called with this time. */
  boolean isCandidateFor(@Nullable Instant requestedAt) {
    return requestedAt != null && requestedAt.equals(unresolvedSince);
  }

  /** Returns the start time of the first request whose outcome is unknown, or null. */
  public @Nullable Instant unresolvedSince() {
    return unresolvedSince;
  }

  public @Nullable Instant leasedUntil() {
    return leasedUntil;
  }

  public @Nullable Instant retryAt() {
    return retryAt;
  }

  public @Nullable String lastError() {
    return lastError;
  }

  public boolean isExhausted() {
    return count >= MAX_ATTEMPTS;
  }

  boolean isLeased(Instant now) {
    return leasedUntil != null && now.isBefore(leasedUntil);
  }

  boolean isHeldBy(RefundScheduler.Lease lease) {
    return lease.until().equals(leasedUntil);
  }

  /** Returns whether no attempt has been made to send the refund, and no sender has claimed it. */
  public boolean isUntouched() {
    return count == 0 && leasedUntil == null && lastError == null;
  }

  boolean isBackingOff(Instant now) {
    return retryAt != null && now.isBefore(retryAt);
  }

  /**
   * Leases the refund for a provider call. The lease stops other callers from sending the refund,
   * and also blocks an operator's actions.
   */
  public void lease(Instant until) {
    leasedUntil = until;
    retryAt = null;
  }

  void endLease() {
    leasedUntil = null;
  }

  /**
   * Increments the attempt count for a new refund request. Returns the start time of the earliest
   * request whose outcome is unknown.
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

  /** Carries over the attempts of a preceding refund or request. */
  void inheritAttempts(RefundRetryState earlier) {
    count = Math.max(count, earlier.count);
  }

  /** Increments the attempt count for an attempt that failed before it sent a refund request. */
  void countUnsent() {
    count++;
  }

  /**
   * Schedules a retry with exponential backoff, starting at one minute. The retry is never before
   * the end of the lease.
   */
  void backOff(String error, Instant now) {
    retryAt = latestRetry(now);
    setError(error);
  }

  /**
   * Stores as the last error that the handler and the provider disagree on the refund's id. Later
   * events may then use either id.
   */
  void noteSecondId(String providerId) {
    setError(SECOND_ID + providerId);
  }

  boolean isSecondId(String providerId) {
    return lastError != null && lastError.equals(storable(SECOND_ID + providerId));
  }

  /** Notes on a reported refund that an operator has checked it; see {@link DoubtfulReports}. */
  void noteChecked() {
    setError(CHECKED);
  }

  boolean wasChecked() {
    return CHECKED.equals(lastError);
  }

  void clearError() {
    lastError = null;
  }

  private void setError(String error) {
    lastError = storable(error);
  }

  private static String storable(String error) {
    return error
        .substring(0, Math.min(error.length(), MAX_ERROR))
        .replaceAll("[\\p{Cntrl}\\p{Cs}]", " ");
  }

  /** Returns whether {@link #limitWaits} would change anything. */
  boolean waitsTooLong(Instant now, Duration lease) {
    return isLeased(now.plus(lease)) || isBackingOff(latestRetry(now));
  }

  /** Ends the lease and the backoff no later than if both began now. */
  void limitWaits(Instant now, Duration lease) {
    if (isLeased(now.plus(lease))) {
      leasedUntil = now.plus(lease).truncatedTo(ChronoUnit.MICROS);
    }
    if (isBackingOff(latestRetry(now))) {
      retryAt = latestRetry(now);
    }
  }

  private Instant latestRetry(Instant now) {
    // The attempt count can be zero here: an operator may have reset it while an attempt was still
    // running after its lease had expired.
    Instant next = now.plus(BACKOFF.delay(Math.max(1, count)));
    return leasedUntil != null && leasedUntil.isAfter(next) ? leasedUntil : next;
  }

  /**
   * Returns the age of the first request whose outcome is unknown. If a wrong clock has dated it in
   * the future, the age is the sum of the backoffs since the first attempt.
   */
  Duration ageOfRequest(Instant now) {
    Duration age = Duration.between(Objects.requireNonNull(unresolvedSince), now);
    return age.isNegative() ? BACKOFF.delay(count + 1) : age;
  }

  /** Returns whether a lease has ended while its sender was hanging, or after it crashed. */
  public boolean hasOutlastedLease(Instant now) {
    return leasedUntil != null && retryAt == null && !isLeased(now);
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
