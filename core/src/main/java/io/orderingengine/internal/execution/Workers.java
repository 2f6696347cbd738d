package io.orderingengine.internal.execution;

import io.orderingengine.check.ThrottledLogger;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A small pool of daemon threads, which start when there is work and end when there has been none
 * for a while, or at once after {@link #close}. Thread-safe.
 *
 * <p>Waking a worker takes no lock. On Java 21 to 23 a lock could cause a deadlock: a virtual
 * thread that is next in line for it cannot run while all carriers are pinned by callers that wait
 * for the worker.
 */
final class Workers {
  /** Returned by the work if there is nothing to do. */
  static final long NOTHING_TO_DO = Long.MAX_VALUE;

  private static final long AFTER_FAILURE = Duration.ofMillis(100).toNanos();
  private static final long KEPT = Duration.ofSeconds(10).toNanos();

  /** How long {@link #close} waits for threads that are still working. */
  private static final long CLOSE_TIMEOUT = Duration.ofMillis(250).toNanos();

  private enum State {
    /** It has no thread. */
    ABSENT,
    /** It works again when it is woken. */
    RESTING,
    /** It works again soon, even if nobody wakes it. */
    PAUSING,
    WORKING
  }

  private final String name;
  private final LongSupplier work;
  private final IntSupplier limit;
  private final Worker[] workers;
  private final AtomicLong calls = new AtomicLong();
  private final ThrottledLogger logger =
      new ThrottledLogger(System.getLogger("io.orderingengine.execution"));

  // Built in advance, because the logged failure may be an OutOfMemoryError.
  private final String taskFailedMessage;
  private final String startFailedMessage;

  private volatile boolean closed;

  /** The application's class loader, because its code may run on these threads. */
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Creates a pool in which all workers may work at the same time. */
  Workers(String name, int most, LongSupplier work) {
    this(name, most, () -> most, work);
  }

  /**
   * Creates a pool.
   *
   * @param most the maximum number of threads
   * @param limit how many may work at the same time, from 1; it can change at any time
   * @param work does a piece of work, and returns after how many nanoseconds to run it again if no
   *     worker is woken before
   */
  Workers(String name, int most, IntSupplier limit, LongSupplier work) {
    this.name = name;
    this.work = work;
    this.limit = limit;
    taskFailedMessage = "a task on thread " + name + " failed; the thread continues";
    startFailedMessage = "thread " + name + " could not be started";
    workers = IntStream.range(0, most).mapToObj(Worker::new).toArray(Worker[]::new);
  }

  /** Whether the calling thread belongs to this pool. */
  boolean isCalling() {
    return Thread.currentThread() instanceof WorkerThread thread && thread.workers == this;
  }

  /**
   * Wakes a worker, if one is free.
   *
   * @return false if there is none, and no thread can be started
   */
  boolean wake() {
    calls.incrementAndGet();
    boolean isThere = false;
    int most = limit.getAsInt();
    for (int i = 0; i < most; i++) {
      if (workers[i].wake()) {
        return true;
      }
      // if it has just come to rest, it looks again
      isThere |= workers[i].state.get() != State.ABSENT;
    }
    return isThere;
  }

  /** Whether another worker may work. */
  boolean isOneFree() {
    int most = limit.getAsInt();
    for (int i = 0; i < most; i++) {
      if (workers[i].state.get() != State.WORKING) {
        return true;
      }
    }
    return false;
  }

  /** Whether a worker that is free will soon look for work by itself. */
  boolean oneLooksSoon() {
    for (Worker worker : workers) {
      if (worker.state.get() == State.PAUSING) {
        return true;
      }
    }
    return false;
  }

  /**
   * Ends each thread as soon as it has nothing to do, and waits briefly for that. No work is lost:
   * {@link #wake} still starts a thread for it.
   */
  void close() {
    closed = true;
    for (Worker worker : workers) {
      worker.resume();
    }
    long end = System.nanoTime() + CLOSE_TIMEOUT;
    try {
      for (Worker worker : workers) {
        Thread thread = worker.thread;
        if (thread != null && thread != Thread.currentThread()) {
          TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static final class WorkerThread extends Thread {
    private final Workers workers;

    WorkerThread(Worker worker, Workers workers) {
      super(null, worker, workers.name, 0, false);
      this.workers = workers;
      setDaemon(true);
      setContextClassLoader(workers.loader);
    }
  }

  private final class Worker implements Runnable {
    private final int index;
    private final AtomicReference<State> state = new AtomicReference<>(State.ABSENT);
    private volatile @Nullable Thread thread;

    Worker(int index) {
      this.index = index;
    }

    boolean wake() {
      return resume() || (state.compareAndSet(State.ABSENT, State.WORKING) && start());
    }

    /** Wakes the worker if it has a thread that is waiting. */
    boolean resume() {
      if (state.compareAndSet(State.RESTING, State.WORKING)
          || state.compareAndSet(State.PAUSING, State.WORKING)) {
        LockSupport.unpark(thread);
        return true;
      }
      return false;
    }

    private boolean start() {
      try {
        var started = new WorkerThread(this, Workers.this);
        thread = started;
        started.start();
        return true;
      } catch (OutOfMemoryError | StackOverflowError noThread) {
        state.set(State.ABSENT);
        logger.warnPerExceptionClass(startFailedMessage, noThread);
        return false;
      }
    }

    @Override
    public void run() {
      boolean stays = true;
      while (stays) {
        long seen = calls.get();
        long pause = work();
        stays = (pause <= 0 && index < limit.getAsInt()) || rest(seen, pause);
      }
    }

    /** Runs the work, and logs and survives any failure, even a lack of memory. */
    private long work() {
      try {
        return work.getAsLong();
      } catch (Throwable failure) {
        logger.warnPerExceptionClass(taskFailedMessage, failure);
        return AFTER_FAILURE;
      }
    }

    /**
     * Rests until there is work. A call made before the worker rested has not woken it, so {@code
     * calls} is checked first. A worker above the limit lets another one check.
     *
     * @return false if the worker has ended instead
     */
    private boolean rest(long seen, long pause) {
      boolean isAbove = index >= limit.getAsInt();
      boolean isPause = pause != NOTHING_TO_DO && !isAbove;
      State rest = isPause ? State.PAUSING : State.RESTING;
      state.set(rest);
      if (isAbove) {
        Workers.this.wake();
      } else if (calls.get() != seen) {
        state.compareAndSet(rest, State.WORKING);
      }
      long end = System.nanoTime() + (isPause ? pause : closed ? 0 : KEPT);
      while (state.get() == rest) {
        long left = end - System.nanoTime();
        if (left > 0) {
          LockSupport.parkNanos(this, left);
        } else if (state.compareAndSet(rest, isPause ? State.WORKING : State.ABSENT)) {
          return isPause;
        }
      }
      return true;
    }
  }
}
