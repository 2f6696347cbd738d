package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A subject whose events are held back, because the first of them has failed or is still being
 * delivered.
 *
 * @param subjectId the number of the {@link EventSubject}
 * @param eventId the first of these events
 * @param failures the number of failed attempts
 * @param reason the last error, or null if there was none
 * @param retryAt when any process may try again, or null if the events were set aside
 * @param isBeingTried whether a process had taken the event when this row was written; it has until
 *     {@code retryAt} to deliver it
 */
public record EventDelayRow(
    long id,
    @Column(KEY) long subjectId,
    long eventId,
    @Column(STATE) long failures,
    @Column(STATE) @Nullable String reason,
    @Column(STATE) @Nullable Instant retryAt,
    Instant createdAt,
    @Column(STATE) boolean isBeingTried)
    implements Row {
  /** How many characters of two reasons are compared. */
  private static final int SAME = 200;

  /**
   * A delay whose event is being tried for the first time if there is no reason.
   *
   * @deprecated Use the canonical constructor, which also takes {@code isBeingTried}.
   */
  @Deprecated
  public EventDelayRow(
      long id,
      long subjectId,
      long eventId,
      long failures,
      @Nullable String reason,
      @Nullable Instant retryAt,
      Instant createdAt) {
    this(id, subjectId, eventId, failures, reason, retryAt, createdAt, reason == null);
  }

  /** The delay while a process delivers the event, with the end of its lease. */
  public EventDelayRow leasedUntil(Instant end) {
    return new EventDelayRow(id, subjectId, eventId, failures, reason, end, createdAt, true);
  }

  /**
   * The cause of a failure: its reason without numbers, and without ids that contain digits. Events
   * that failed for one cause are tried again together once it seems to be over.
   */
  public static String cause(String reason) {
    // The end of a long reason may have been cut off.
    String start = reason.substring(0, Math.min(reason.length(), SAME));
    return start.replaceAll("\\w*\\d\\w*", "#");
  }

  /** The same as {@link #reason}. */
  @Deprecated
  public @Nullable String lastReason() {
    return reason;
  }

  /** The delay after another failure. If {@code next} is null, the events are set aside. */
  public EventDelayRow failed(String why, @Nullable Instant next) {
    return new EventDelayRow(id, subjectId, eventId, failures + 1, why, next, createdAt, false);
  }

  /** The delay with its failure count reset. */
  public EventDelayRow afresh(Instant next) {
    return new EventDelayRow(id, subjectId, eventId, 0, reason, next, createdAt, false);
  }
}
