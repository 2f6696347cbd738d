package io.orderingengine.internal.event;

import io.orderingengine.event.Delivery;
import io.orderingengine.internal.event.Outbox.Claim;
import io.orderingengine.internal.isolation.Supervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * Delivers events in rounds. Each round claims events from the outbox, passes them to the handler,
 * and stores the results. A single thread runs the rounds and makes all store calls; the handler
 * runs on {@link HandlerThreads}.
 *
 * <p>If a round fails after its claim, it abandons all batches, so the next round starts with none.
 * Their events are delivered again when their leases expire.
 */
final class EventDispatcher {
  private static final int MAX_EVENTS = 500;

  /** How long a round waits for its handlers. Slower handlers keep running during later rounds. */
  private static final Duration ROUND_TIMEOUT = Duration.ofMillis(500);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  /** The maximum number of threads that may be stuck in handlers that ignore interrupts. */
  private static final int MAX_STUCK_THREADS = 100;

  private final BiFunction<Integer, Supervisor, Claim> source;
  private final BooleanSupplier mayHaveEvents;
  private final int threads;
  private final Delivery delivery;
  private final HandlerThreads handlers;
  private final Outbox outbox;

  /** The batches whose final results are not stored yet. */
  private final List<EventBatch> unfinished = new ArrayList<>();

  private int claimLimit = MAX_EVENTS;
  private boolean foundEvents;

  /** Whether handlers are running or their results are being stored. */
  private volatile boolean delivering;

  /**
   * Creates a dispatcher.
   *
   * @param source a function that claims events from the outbox, given the maximum number to claim
   * @param mayHaveEvents a cheaper test than {@code source}
   * @param threads the maximum number of concurrent handler calls
   */
  EventDispatcher(
      Outbox outbox,
      BiFunction<Integer, Supervisor, Claim> source,
      BooleanSupplier mayHaveEvents,
      int threads,
      Delivery delivery,
      Executor executor) {
    this.outbox = outbox;
    this.source = source;
    this.mayHaveEvents = mayHaveEvents;
    this.threads = threads;
    this.delivery = delivery;
    handlers = new HandlerThreads(threads, delivery, executor);
  }

  /**
   * Returns whether the last round found events or handlers are still running. In either case,
   * there might be more work.
   */
  boolean isBusy() {
    return foundEvents || !unfinished.isEmpty();
  }

  /** Returns false if a round would find nothing to do. */
  boolean needsRound() {
    return isBusy() || mayHaveEvents.getAsBoolean();
  }

  /** Returns whether events are being delivered. May be called from any thread. */
  boolean isDelivering() {
    return delivering;
  }

  /**
   * Runs one round.
   *
   * @return the number of delivered events
   * @throws IllegalStateException if too many threads hang in handlers that ignore interrupts
   */
  int runRound(Supervisor supervisor) throws InterruptedException {
    boolean tooManyStuck = handlers.enforceTimeout() >= MAX_STUCK_THREADS;
    Claim claim = Claim.NOTHING;
    if (!tooManyStuck && handlers.hasFreeThread()) {
      claim = source.apply(claimLimit, supervisor);
      foundEvents = !claim.batches().isEmpty();
    }
    int delivered = isBusy() ? finish(claim, supervisor) : 0;
    if (tooManyStuck) {
      throw new IllegalStateException(
          MAX_STUCK_THREADS
              + " event handlers are blocked and ignore interrupts: add timeouts to the handler");
    }
    return delivered;
  }

  /**
   * Stores the results of the handlers from earlier rounds, without claiming more events. Returns
   * the number of delivered events.
   */
  int finish(Supervisor supervisor) throws InterruptedException {
    foundEvents = false;
    return isBusy() ? finish(Claim.NOTHING, supervisor) : 0;
  }

  private int finish(Claim claim, Supervisor supervisor) throws InterruptedException {
    delivering = true;
    try {
      unfinished.addAll(claim.batches());
      boolean wasInterrupted = !deliver(claim.batches());
      var unused = handlers.enforceTimeout();
      int delivered = outbox.results().store(unfinished, claim.buckets(), delivery, supervisor);
      if (wasInterrupted) {
        throw new InterruptedException();
      }
      return delivered;
    } catch (RuntimeException | Error failure) {
      unfinished.forEach(EventBatch::abandon);
      throw failure;
    } finally {
      unfinished.removeIf(batch -> !batch.wasReportedRunning());
      delivering = !unfinished.isEmpty();
    }
  }

  /** Runs the handler until the round's time is up. Returns false if interrupted. */
  private boolean deliver(List<EventBatch> batches) {
    Queue<EventBatch> queue = new ConcurrentLinkedQueue<>(batches);
    try {
      if (batches.isEmpty()) {
        TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
      } else if (handlers.deliver(queue, ROUND_TIMEOUT)) {
        claimLimit = Math.min(2 * claimLimit, MAX_EVENTS);
      } else {
        claimLimit = Math.max(threads, batches.size() - queue.size());
      }
      return true;
    } catch (InterruptedException e) {
      return false;
    } finally {
      queue.clear();
    }
  }
}
