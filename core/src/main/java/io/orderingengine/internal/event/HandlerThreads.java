package io.orderingengine.internal.event;

import io.orderingengine.event.Delivery;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The threads that call the handler for one {@link EventDispatcher}. A thread takes a permit before
 * it starts, and returns the permit when it ends. So the number of free threads depends neither on
 * the state of the batches, nor on how a round has ended.
 *
 * <p>A thread that ignores the interrupt of its timeout is stuck. It loses its permit, so that a
 * few hanging calls do not stop the delivery. Only the dispatcher's thread may call these methods.
 */
final class HandlerThreads {
  private final Delivery delivery;
  private final Executor executor;
  private final Semaphore permits;
  private final Queue<Worker> workers = new ConcurrentLinkedQueue<>();

  HandlerThreads(int limit, Delivery delivery, Executor executor) {
    this.delivery = delivery;
    this.executor = executor;
    permits = new Semaphore(limit);
  }

  boolean hasFreeThread() {
    return permits.availablePermits() > 0;
  }

  /** Interrupts the calls that have timed out, and returns the number of stuck threads. */
  int enforceTimeout() {
    int stuck = 0;
    for (Worker worker : workers) {
      EventBatch batch = worker.current;
      if (batch != null) {
        batch.interruptAfter(delivery.timeout());
        if (batch.ignoresTimeout()) {
          worker.returnPermit();
          stuck++;
        }
      }
    }
    return stuck;
  }

  /** Lets the free threads empty the queue, and returns whether they have finished in time. */
  boolean deliver(Queue<EventBatch> queue, Duration wait) throws InterruptedException {
    int count = Math.min(permits.availablePermits(), queue.size());
    var done = new CountDownLatch(count);
    for (int i = 0; i < count; i++) {
      new Worker(queue, done).start();
    }
    return done.await(wait.toNanos(), TimeUnit.NANOSECONDS);
  }

  private final class Worker implements Runnable {
    private final Queue<EventBatch> queue;
    private final CountDownLatch done;
    private final AtomicBoolean hasPermit = new AtomicBoolean(true);
    private volatile @Nullable EventBatch current;

    Worker(Queue<EventBatch> queue, CountDownLatch done) {
      this.queue = queue;
      this.done = done;
    }

    void start() {
      permits.acquireUninterruptibly(); // never waits, because no other thread takes permits
      try {
        workers.add(this);
        executor.execute(this);
      } catch (RuntimeException | Error noThread) {
        end();
        throw noThread;
      }
    }

    @Override
    public void run() {
      try {
        for (EventBatch batch = queue.poll(); batch != null; batch = queue.poll()) {
          current = batch;
          batch.deliver(delivery.handler());
        }
      } finally {
        end();
      }
    }

    private void end() {
      returnPermit();
      workers.remove(this);
      done.countDown();
    }

    void returnPermit() {
      if (hasPermit.getAndSet(false)) {
        permits.release();
      }
    }
  }
}
