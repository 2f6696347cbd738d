package io.orderingengine.internal.delivery;

import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.user.UserId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Events of one subject. A thread passes them to the handler one by one, until one fails or the
 * batch is stopped. Thread-safe.
 */
final class EventBatch {
  /** The maximum length of a stored failure reason. */
  private static final int MAX_CHARACTERS = 255;

  private final long subject;
  private final Queue<EventRow> left;
  private @Nullable EventDelayRow delay;
  private List<EventRow> delivered = new ArrayList<>();
  private @Nullable Thread thread;
  private long begun;
  private boolean stopped;
  private @Nullable String failure;
  private boolean toldRunning;

  /**
   * Creates a batch.
   *
   * @param delay the delay whose lease reserves the events for this process, or null if the lease
   *     of their bucket does
   */
  EventBatch(Collection<EventRow> events, @Nullable EventDelayRow delay) {
    left = new ArrayDeque<>(events);
    subject = EventSubject.of(left.element());
    this.delay = delay;
  }

  /** The number of the {@link EventSubject}. */
  long subject() {
    return subject;
  }

  synchronized @Nullable EventDelayRow delay() {
    return delay;
  }

  synchronized void delay(EventDelayRow present) {
    delay = present;
  }

  /** Calls the handler on the calling thread. */
  void handOver(OrderingEventHandler handler) {
    for (EventRow row = begin(); row != null; row = begin()) {
      try {
        handler.handle(event(row));
        end(null);
      } catch (Throwable thrown) {
        end(reason(thrown));
      }
    }
  }

  private static OrderingEvent event(EventRow row) {
    return new OrderingEvent(
        row.id(),
        row.type(),
        row.subjectId(),
        row.userId() == 0 ? null : UserId.of(row.userId()),
        row.amount(),
        row.version(),
        row.createdAt(),
        row.subtype());
  }

  private synchronized @Nullable EventRow begin() {
    if (stopped || failure != null || left.isEmpty()) {
      return null;
    }
    thread = Thread.currentThread();
    begun = System.nanoTime();
    return left.element();
  }

  private synchronized void end(@Nullable String reason) {
    thread = null;
    Thread.interrupted(); // the interrupt was meant for the handler
    if (failure != null) {
      return; // the handler returned too late
    }
    if (reason == null) {
      delivered.add(left.remove());
    } else {
      failure = reason;
    }
  }

  /** The failure reason, in characters that every database can store. */
  private static String reason(Throwable thrown) {
    String text;
    try {
      text = String.valueOf(thrown);
    } catch (RuntimeException | Error unspeakable) {
      text = thrown.getClass().getName();
    }
    return text.substring(0, Math.min(text.length(), MAX_CHARACTERS))
        .replaceAll("[\\x00\\p{Cs}]", "?");
  }

  /** Whether a thread is still in the handler, even after the timeout. */
  synchronized boolean hasThread() {
    return thread != null;
  }

  /** Whether the handler was running at the last call of {@link #stop}. */
  synchronized boolean isToldRunning() {
    return toldRunning;
  }

  /** Interrupts a handler that exceeds the timeout. Its event then counts as failed. */
  synchronized void interruptAfter(Duration timeout) {
    if (thread != null && failure == null && System.nanoTime() - begun >= timeout.toNanos()) {
      failure = "the handler did not return within " + timeout.toMillis() / 1_000.0 + " s";
      thread.interrupt();
    }
  }

  /** Gives the batch up. Its events are delivered again after the lease ends. */
  synchronized void abandon() {
    stopped = true;
    toldRunning = false;
    if (thread != null && failure == null) {
      failure = "abandoned";
      thread.interrupt();
    }
  }

  /**
   * The progress of a batch.
   *
   * @param delivered the events delivered since the last call of {@link #stop}
   * @param next the event that is being handled, has failed, or comes next; null if none is left
   * @param failure the reason why it failed, or null
   * @param isRunning whether the handler is still working on it
   */
  record Progress(
      List<EventRow> delivered,
      @Nullable EventRow next,
      @Nullable String failure,
      boolean isRunning) {}

  /** Starts no further event, and returns the progress. */
  synchronized Progress stop() {
    stopped = true;
    toldRunning = thread != null && failure == null;
    var progress = new Progress(delivered, left.peek(), failure, toldRunning);
    delivered = new ArrayList<>();
    return progress;
  }
}
