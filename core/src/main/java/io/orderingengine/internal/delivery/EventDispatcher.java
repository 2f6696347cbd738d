package io.orderingengine.internal.delivery;

import io.orderingengine.event.Delivery;
import io.orderingengine.internal.delivery.Outbox.Claim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * Delivers events in rounds. Each round claims events from the outbox, passes them to the handler,
 * and stores the results. A single thread runs the rounds and makes all store calls; the handler
 * runs on other threads.
 */
final class EventDispatcher {
  private static final int MAX_EVENTS = 500;

  /** How long a round waits for its handlers. Slower handlers keep running during later rounds. */
  private static final Duration ROUND_TIMEOUT = Duration.ofMillis(500);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  /** The maximum number of threads that may be stuck in handlers that ignore interrupts. */
  private static final int MAX_STUCK_THREADS = 100;

  private final IntFunction<Claim> source;
  private final BooleanSupplier mayHaveEvents;
  private final int threads;
  private final Delivery delivery;
  private final Executor executor;
  private final Outbox outbox;
  private List<EventBatch> slow = new ArrayList<>();
  private final List<EventBatch> stuck = new ArrayList<>();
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
      IntFunction<Claim> source,
      BooleanSupplier mayHaveEvents,
      int threads,
      Delivery delivery,
      Executor executor) {
    this.outbox = outbox;
    this.source = source;
    this.mayHaveEvents = mayHaveEvents;
    this.threads = threads;
    this.delivery = delivery;
    this.executor = executor;
  }

  /**
   * Returns whether the last round found events or handlers are still running. In either case,
   * there might be more work.
   */
  boolean isBusy() {
    return foundEvents || !slow.isEmpty();
  }

  /** Returns false if a round would find nothing to do. */
  boolean needsRound() {
    return isBusy() || delivering || mayHaveEvents.getAsBoolean();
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
  int runRound() throws InterruptedException {
    delivering = !slow.isEmpty();
    stuck.removeIf(batch -> !batch.hasThread());
    boolean tooManyStuck = stuck.size() >= MAX_STUCK_THREADS;
    int freeThreads = tooManyStuck ? 0 : threads - slow.size();
    Claim claim = freeThreads > 0 ? source.apply(claimLimit) : Claim.NOTHING;
    foundEvents = freeThreads > 0 ? !claim.batches().isEmpty() : foundEvents;
    int delivered = finish(claim, freeThreads);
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
  int finish() throws InterruptedException {
    foundEvents = false;
    return finish(Claim.NOTHING, 0);
  }

  private int finish(Claim claim, int freeThreads) throws InterruptedException {
    if (claim.batches().isEmpty() && slow.isEmpty()) {
      return 0;
    }
    boolean interrupted = false;
    delivering = true;
    try {
      deliver(claim.batches(), freeThreads);
    } catch (InterruptedException e) {
      interrupted = true;
    } finally {
      slow.forEach(batch -> batch.interruptAfter(delivery.timeout()));
      slow.addAll(claim.batches());
    }
    int delivered = storeResults(claim);
    delivering = !slow.isEmpty();
    if (interrupted) {
      throw new InterruptedException();
    }
    return delivered;
  }

  private int storeResults(Claim claim) {
    List<EventBatch> all = slow;
    slow = new ArrayList<>();
    try {
      return outbox.storeResults(all, claim.buckets(), delivery);
    } catch (RuntimeException | Error failure) {
      all.forEach(EventBatch::abandon);
      throw failure;
    } finally {
      for (EventBatch batch : all) {
        if (batch.wasReportedRunning()) {
          slow.add(batch);
        } else if (batch.hasThread()) {
          stuck.add(batch);
        }
      }
    }
  }

  private void deliver(List<EventBatch> batches, int freeThreads) throws InterruptedException {
    int workers = Math.min(freeThreads, batches.size());
    if (workers == 0) {
      TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
      return;
    }
    Queue<EventBatch> queue = new ConcurrentLinkedQueue<>(batches);
    var done = new CountDownLatch(workers);
    for (int i = 0; i < workers; i++) {
      executor.execute(() -> deliver(queue, done));
    }
    boolean inTime = done.await(ROUND_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    claimLimit =
        inTime
            ? Math.min(2 * claimLimit, MAX_EVENTS)
            : Math.max(threads, batches.size() - queue.size());
  }

  /**
   * Delivers batches until the queue is empty. A batch that is still queued when the round ends is
   * stopped, so it delivers no events.
   */
  private void deliver(Queue<EventBatch> queue, CountDownLatch done) {
    try {
      for (EventBatch batch = queue.poll(); batch != null; batch = queue.poll()) {
        batch.deliver(delivery.handler());
      }
    } finally {
      done.countDown();
    }
  }
}
