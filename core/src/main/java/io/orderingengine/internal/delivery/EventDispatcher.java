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
import java.util.function.IntFunction;

/**
 * Delivers events in rounds. Each round claims events from the outbox, passes them to the handler,
 * and stores the results. A single thread runs the rounds and makes all store calls; the handler
 * runs on other threads.
 */
final class EventDispatcher {
  private static final int MAX_EVENTS = 500;

  /** How long a round waits for its handlers. Slower handlers keep running during later rounds. */
  private static final Duration PATIENCE = Duration.ofMillis(500);

  private static final Duration LOOK_AGAIN = Duration.ofMillis(5);

  /** The maximum number of threads that may be stuck in handlers that ignore interrupts. */
  private static final int MAX_LOST = 100;

  private final IntFunction<Claim> source;
  private final int threads;
  private final Delivery delivery;
  private final Executor executor;
  private final Outbox outbox;
  private List<EventBatch> slow = new ArrayList<>();
  private final List<EventBatch> lost = new ArrayList<>();
  private int most = MAX_EVENTS;
  private boolean found;

  /** Whether handlers are running or their results are being stored. */
  private volatile boolean delivering;

  /**
   * Creates a dispatcher.
   *
   * @param source claims at most the given number of events
   * @param threads the maximum number of concurrent handler calls
   */
  EventDispatcher(
      Outbox outbox, IntFunction<Claim> source, int threads, Delivery delivery, Executor executor) {
    this.outbox = outbox;
    this.source = source;
    this.threads = threads;
    this.delivery = delivery;
    this.executor = executor;
  }

  /**
   * Returns whether work may remain, because the last round found events or handlers are still
   * running.
   */
  boolean isBusy() {
    return found || !slow.isEmpty();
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
  int round() throws InterruptedException {
    delivering = !slow.isEmpty();
    lost.removeIf(batch -> !batch.hasThread());
    boolean isLame = lost.size() >= MAX_LOST;
    int free = isLame ? 0 : threads - slow.size();
    Claim claim = free > 0 ? source.apply(most) : Claim.NOTHING;
    found = free > 0 ? !claim.batches().isEmpty() : found;
    int delivered = finish(claim, free);
    if (isLame) {
      throw new IllegalStateException(
          MAX_LOST
              + " event handlers are blocked and ignore interrupts: add timeouts to the handler");
    }
    return delivered;
  }

  /**
   * Stores the results of the handlers from earlier rounds, without claiming more events. Returns
   * the number of delivered events.
   */
  int finish() throws InterruptedException {
    found = false;
    return finish(Claim.NOTHING, 0);
  }

  private int finish(Claim claim, int free) throws InterruptedException {
    if (claim.batches().isEmpty() && slow.isEmpty()) {
      return 0;
    }
    boolean interrupted = false;
    delivering = true;
    try {
      handOver(claim.batches(), free);
    } catch (InterruptedException e) {
      interrupted = true;
    } finally {
      slow.forEach(batch -> batch.interruptAfter(delivery.timeout()));
      slow.addAll(claim.batches());
    }
    int delivered = settle(claim);
    delivering = !slow.isEmpty();
    if (interrupted) {
      throw new InterruptedException();
    }
    return delivered;
  }

  private int settle(Claim claim) {
    List<EventBatch> all = slow;
    slow = new ArrayList<>();
    try {
      return outbox.settle(all, claim.buckets(), delivery);
    } catch (RuntimeException | Error failure) {
      all.forEach(EventBatch::abandon);
      throw failure;
    } finally {
      for (EventBatch batch : all) {
        if (batch.isToldRunning()) {
          slow.add(batch);
        } else if (batch.hasThread()) {
          lost.add(batch);
        }
      }
    }
  }

  private void handOver(List<EventBatch> batches, int free) throws InterruptedException {
    int workers = Math.min(free, batches.size());
    if (workers == 0) {
      TimeUnit.NANOSECONDS.sleep(LOOK_AGAIN.toNanos());
      return;
    }
    Queue<EventBatch> queue = new ConcurrentLinkedQueue<>(batches);
    var done = new CountDownLatch(workers);
    for (int i = 0; i < workers; i++) {
      executor.execute(() -> handOver(queue, done));
    }
    boolean inTime = done.await(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
    most =
        inTime ? Math.min(2 * most, MAX_EVENTS) : Math.max(threads, batches.size() - queue.size());
  }

  /**
   * Delivers batches from the queue until it is empty. Batches that are still queued when the round
   * ends have been stopped, and deliver nothing.
   */
  private void handOver(Queue<EventBatch> queue, CountDownLatch done) {
    try {
      for (EventBatch batch = queue.poll(); batch != null; batch = queue.poll()) {
        batch.handOver(delivery.handler());
      }
    } finally {
      done.countDown();
    }
  }
}
