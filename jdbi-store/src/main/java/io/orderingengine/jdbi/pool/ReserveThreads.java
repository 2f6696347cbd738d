package io.orderingengine.jdbi.pool;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The daemon threads of a {@link ConnectionReserve}, including its timer. The JDK's shared timer
 * thread is not used, because it never ends and would leak the application's class loader.
 * Thread-safe.
 */
final class ReserveThreads {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration BEFORE_INTERRUPT = Duration.ofMillis(100);
  private static final Duration AFTER_INTERRUPT = Duration.ofMillis(500);

  private final @Nullable ClassLoader loader;
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
  private final ExecutorService executor = Executors.newCachedThreadPool(this::newThread);
  private final CountDownLatch closed = new CountDownLatch(1);

  ReserveThreads(@Nullable ClassLoader loader) {
    this.loader = loader;
  }

  /** Creates a thread that inherits no thread locals. */
  private Thread newThread(Runnable work) {
    var thread = new Thread(null, work, "ordering-engine-connections", 0, false);
    thread.setDaemon(true);
    thread.setContextClassLoader(loader);
    threads.removeIf(old -> old.getState() == Thread.State.TERMINATED);
    threads.add(thread);
    return thread;
  }

  void execute(Runnable task) {
    executor.execute(task);
  }

  /**
   * Runs a task immediately and then periodically, until {@link #close} is called. The task must
   * not throw.
   */
  void repeat(Runnable task) {
    execute(
        () -> {
          boolean isClosed = false;
          while (!isClosed) {
            try {
              task.run();
              isClosed = isClosedAfterTick();
            } catch (OutOfMemoryError e) {
              LockSupport.parkNanos(TICK.toNanos());
            }
          }
        });
  }

  private boolean isClosedAfterTick() {
    try {
      return closed.await(TICK.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      return closed.getCount() == 0;
    }
  }

  /**
   * Stops all threads and waits briefly for them to end. Threads that are blocked on the pool are
   * interrupted.
   */
  void close() {
    closed.countDown();
    executor.shutdown();
    List<Thread> others = threads.stream().filter(each -> each != Thread.currentThread()).toList();
    join(others, BEFORE_INTERRUPT);
    others.forEach(Thread::interrupt);
    join(others, AFTER_INTERRUPT);
  }

  private static void join(List<Thread> threads, Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    try {
      for (Thread thread : threads) {
        TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
