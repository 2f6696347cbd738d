package io.orderingengine.internal.event;

import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.support.WorkItem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The events of one entity, such as an order (see {@link EventSubject}). One thread passes the
 * events to the handler in order, until an event fails or the batch is stopped. Thread-safe.
 */
final class EventBatch {
  /** The maximum length of a stored failure reason. */
  private static final int MAX_REASON_LENGTH = 255;

  /** How long an interrupted handler may take to return, before it counts as stuck. */
  private static final Duration INTERRUPT_GRACE = Duration.ofMillis(100);

  private final long subject;
  private final Queue<EventRow> remaining;
  private final @Nullable Instant scheduledRetry;
  private @Nullable EventDelayRow delay;
  private List<EventRow> delivered = new ArrayList<>();
  private @Nullable Thread thread;
  private long startNanos;
  private OptionalLong timedOutNanos = OptionalLong.empty();
  private boolean stopped;
  private @Nullable String failure;
  private boolean reportedRunning;

  /** Creates a batch of new events, whose whole outbox partition this process has leased. */
  EventBatch(Collection<EventRow> events) {
    remaining = new ArrayDeque<>(events);
    subject = EventSubject.of(remaining.element());
    scheduledRetry = null;
  }

  /**
   * Creates a batch for a retry.
   *
   * @param delay the {@code event_delay} row that holds this process's lease on the event
   * @param scheduledRetry for an early retry, the time of the scheduled one; otherwise null
   */
  EventBatch(EventRow event, EventDelayRow delay, @Nullable Instant scheduledRetry) {
    remaining = new ArrayDeque<>(List.of(event));
    subject = EventSubject.of(event);
    this.delay = delay;
    this.scheduledRetry = scheduledRetry;
  }

  /** Returns the name of an {@link EventSubject}. */
  static WorkItem itemOf(long subject) {
    return subject >= 0
        ? WorkItem.order(subject)
        : new WorkItem("subject", EventSubject.id(subject));
  }

  @Nullable Instant scheduledRetry() {
    return scheduledRetry;
  }

  /**
   * Returns the numeric key of the entity that this batch's events belong to; see {@link
   * EventSubject}.
   */
  long subject() {
    return subject;
  }

  synchronized @Nullable EventDelayRow delay() {
    return delay;
  }

  synchronized void delay(EventDelayRow current) {
    delay = current;
  }

  /** Passes the events to the handler, on the calling thread. */
  void deliver(OrderingEventHandler handler) {
    for (EventRow row = begin(); row != null; row = begin()) {
      String reason = "the handler's failure could not be described";
      try {
        handler.handle(row.toEvent());
        reason = null;
      } catch (Throwable thrown) {
        reason = reason(thrown);
      } finally {
        end(reason);
      }
    }
  }

  private synchronized @Nullable EventRow begin() {
    if (stopped || failure != null || remaining.isEmpty()) {
      return null;
    }
    thread = Thread.currentThread();
    startNanos = System.nanoTime();
    return remaining.element();
  }

  private synchronized void end(@Nullable String reason) {
    thread = null;
    Thread.interrupted(); // clear an interrupt that was meant for the handler
    if (failure != null) {
      return; // the handler returned after a timeout or after the batch was abandoned
    }
    if (reason == null) {
      delivered.add(remaining.remove());
    } else {
      failure = reason;
    }
  }

  /**
   * Returns a description of the failure, truncated and limited to characters that every database
   * can store.
   */
  private static String reason(Throwable thrown) {
    String text;
    try {
      text = String.valueOf(thrown);
    } catch (RuntimeException | Error toStringFailure) {
      text = thrown.getClass().getName();
    }
    return text.substring(0, Math.min(text.length(), MAX_REASON_LENGTH))
        .replaceAll("[\\x00\\p{Cs}]", "?");
  }

  /**
   * Returns whether a thread is still inside the handler, well after the interrupt of its timeout.
   */
  synchronized boolean ignoresTimeout() {
    return thread != null
        && timedOutNanos.isPresent()
        && System.nanoTime() - timedOutNanos.getAsLong() >= INTERRUPT_GRACE.toNanos();
  }

  /** Returns whether the handler was still running at the last call of {@link #stop}. */
  synchronized boolean wasReportedRunning() {
    return reportedRunning;
  }

  /**
   * Interrupts the handler if it has exceeded the timeout, and marks the current event as failed.
   */
  synchronized void interruptAfter(Duration timeout) {
    if (thread != null
        && timedOutNanos.isEmpty()
        && System.nanoTime() - startNanos >= timeout.toNanos()) {
      timedOutNanos = OptionalLong.of(System.nanoTime());
      failure = "the handler did not return within " + timeout.toMillis() / 1_000.0 + " s";
      thread.interrupt();
    }
  }

  /**
   * Abandons the batch and interrupts its handler. The events are delivered again after the lease
   * expires.
   */
  synchronized void abandon() {
    stopped = true;
    reportedRunning = false;
    if (thread != null && failure == null) {
      failure = "abandoned";
      thread.interrupt();
    }
  }

  /**
   * The progress of a batch.
   *
   * @param delivered the events delivered since the last call of {@link #stop}
   * @param next the first undelivered event, or null if none is left
   * @param failure the reason why {@code next} failed, or null
   * @param isRunning whether the handler is still processing {@code next}
   */
  record Progress(
      List<EventRow> delivered,
      @Nullable EventRow next,
      @Nullable String failure,
      boolean isRunning) {}

  /** Stops passing events to the handler, and returns the batch's progress. */
  synchronized Progress stop() {
    stopped = true;
    reportedRunning = thread != null && failure == null;
    var progress = new Progress(delivered, remaining.peek(), failure, reportedRunning);
    delivered = new ArrayList<>();
    return progress;
  }
}
