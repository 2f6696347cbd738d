package io.orderingengine.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.engine.execution.ReliableExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerPoolTest {
  private static final int CALLS = 100_000;
  private static final int TIMEOUT_SECONDS = 120;

  /** Covers the race in which a task arrives after a worker's last poll but before it parks. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @Tag("everything")
  void noWakeUpIsLost(int maxWorkers) throws InterruptedException {
    Queue<Semaphore> tasks = new ConcurrentLinkedQueue<>();
    var workers =
        new WorkerPool(
            "test",
            maxWorkers,
            () -> {
              Semaphore task = tasks.poll();
              if (task == null) {
                return WorkerPool.NOTHING_TO_DO;
              }
              task.release();
              return 0;
            });
    var done = new Semaphore(0);
    for (int i = 0; i < CALLS; i++) {
      tasks.add(done);
      assertThat(workers.wake()).as("a worker is there at call %d", i).isTrue();
      assertThat(done.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as("call %d", i).isTrue();
    }
  }

  @Test
  void workerCountIsLimited() throws InterruptedException {
    var free = new Semaphore(0);
    var begun = new Semaphore(0);
    var working = new AtomicInteger();
    var maxWorkers = new AtomicInteger();
    var left = new AtomicInteger(10);
    var workers =
        new WorkerPool(
            "test",
            3,
            () -> {
              if (left.getAndDecrement() <= 0) {
                return WorkerPool.NOTHING_TO_DO;
              }
              maxWorkers.accumulateAndGet(working.incrementAndGet(), Math::max);
              begun.release();
              free.acquireUninterruptibly();
              working.decrementAndGet();
              return 0;
            });
    for (int i = 0; i < 10; i++) {
      workers.wake();
    }
    assertThat(begun.tryAcquire(3, TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    free.release(10);
    assertThat(begun.tryAcquire(7, TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(maxWorkers).hasValue(3);
  }

  @Test
  void workerKeepsRunningAfterFailure() throws InterruptedException {
    var calls = new AtomicInteger();
    var threeCalls = new CountDownLatch(3);
    var workers =
        new WorkerPool(
            "test",
            1,
            () -> {
              threeCalls.countDown();
              if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("planted");
              }
              return Duration.ofMillis(1).toNanos();
            });
    workers.wake();
    assertThat(threeCalls.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
  }

  /** Also tests a checked exception, because Kotlin code can throw one without declaring it. */
  @Test
  void eachKindOfFailureIsLoggedOnce() {
    var exception = new IllegalStateException("planted");
    var error = new AssertionError("planted");
    var checked = new IOException("planted");
    Queue<Throwable> failures =
        new ConcurrentLinkedQueue<>(List.of(exception, error, exception, checked));
    var survived = new CompletableFuture<Boolean>();
    var workers =
        new WorkerPool(
            "test",
            1,
            () -> {
              if (!failures.isEmpty()) {
                WorkerPoolTest.<RuntimeException>sneakyThrow(failures.remove());
              }
              survived.complete(true);
              return WorkerPool.NOTHING_TO_DO;
            });
    try (var log = new LoggedFailures()) {
      workers.wake();
      assertThat(survived).succeedsWithin(Duration.ofSeconds(TIMEOUT_SECONDS));
      assertThat(log.failures).containsOnlyOnce(exception, error, checked);
    }
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void sneakyThrow(Throwable failure) throws T {
    throw (T) failure;
  }

  @Test
  void taskStillRunsWhenExecutorRejectsIt() {
    var rejection = new RejectedExecutionException("planted");
    var executor =
        new ReliableExecutor(
            task -> {
              throw rejection;
            },
            Duration.ofSeconds(TIMEOUT_SECONDS));
    try (var log = new LoggedFailures()) {
      assertThat(CompletableFuture.runAsync(() -> {}, executor))
          .succeedsWithin(Duration.ofSeconds(TIMEOUT_SECONDS));
      assertThat(log.failures).containsOnlyOnce(rejection);
    }
  }

  @Test
  void idleThreadsAreStoppedWhenPoolIsClosed() throws InterruptedException {
    var threads = new LinkedBlockingQueue<Thread>();
    var workers =
        new WorkerPool(
            "test",
            1,
            () -> {
              threads.add(Thread.currentThread());
              return WorkerPool.NOTHING_TO_DO;
            });
    for (int i = 0; i < 2; i++) {
      threads.clear();
      workers.wake();
      Thread thread = threads.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      workers.close();
      thread.join(5_000); // without close(), an idle thread lives for 10 s
      assertThat(thread.isAlive()).isFalse();
    }
  }

  /** Collects the exceptions that the engine logs. */
  private static final class LoggedFailures extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("io.orderingengine.execution");
    final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    LoggedFailures() {
      logger.addHandler(this);
      logger.setUseParentHandlers(false);
    }

    @Override
    public void publish(LogRecord record) {
      failures.add(record.getThrown());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
      logger.setUseParentHandlers(true);
      logger.removeHandler(this);
    }
  }

  @Test
  void detectsWhetherCurrentThreadIsWorker() throws InterruptedException {
    var asked = new CountDownLatch(1);
    var calling = new AtomicBoolean();
    var workers = new WorkerPool[1];
    workers[0] =
        new WorkerPool(
            "test",
            1,
            () -> {
              calling.set(workers[0].ownsCurrentThread());
              asked.countDown();
              return WorkerPool.NOTHING_TO_DO;
            });
    workers[0].wake();
    assertThat(asked.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(calling).isTrue();
    assertThat(workers[0].ownsCurrentThread()).isFalse();
  }
}
