package io.orderingengine.support;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A small pool of daemon threads that all run the same work function. Threads start on demand and
 * end after an idle timeout. After {@link #close}, they end as soon as they are idle. Thread-safe.
 *
 * <p>Waking a worker takes no lock, because a lock could deadlock on Java 21 to 23. Callers that
 * wait for a worker can pin all carrier threads. A virtual thread that is next in line for the lock
 * could then never run.
 */
public final class WorkerPool {
  /** The value that the work function returns when there is nothing to do. */
  public static final long NOTHING_TO_DO = Long.MAX_VALUE;

  private static final long FAILURE_PAUSE_NANOS = Duration.ofMillis(100).toNanos();
  private static final long IDLE_TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();

  /** How long {@link #close} waits for threads that are still working. */
  private static final long CLOSE_TIMEOUT = Duration.ofMillis(250).toNanos();

  private enum State {
    /** The worker has no thread. */
    ABSENT,
    /** The worker is parked until it is woken or its idle timeout elapses. */
    IDLE,
    /** The worker is parked briefly, and will run again even if it is not woken. */
    POLLING,
    WORKING
  }

  private final String name;
  private final LongSupplier work;
  private final IntSupplier limit;
  private final Worker[] workers;
  private final AtomicLong wakeUps = new AtomicLong();
  private final ThrottledLogger logger =
      new ThrottledLogger(System.getLogger("io.orderingengine.execution"));

  // The log message for a failed task. It is built in advance, because the failure may be an
  // OutOfMemoryError.
  private final String taskFailedMessage;
  private final String startFailedMessage;

  private volatile boolean closed;

  /** The application's context class loader, because application code may run on these threads. */
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Creates a pool in which all workers may work at the same time. */
  public WorkerPool(String name, int maxThreads, LongSupplier work) {
    this(name, maxThreads, () -> maxThreads, work);
  }

  /**
   * Creates a pool.
   *
   * @param maxThreads the maximum number of threads
   * @param limit supplies the number of threads that are allowed to work at the same time. The
   *     number is at least 1, and can change at any time.
   * @param work performs one unit of work, and returns the delay in nanoseconds until it should run
   *     again
   */
  public WorkerPool(String name, int maxThreads, IntSupplier limit, LongSupplier work) {
    this.name = name;
    this.work = work;
    this.limit = limit;
    taskFailedMessage = "a task on thread " + name + " failed; the thread continues";
    startFailedMessage = "thread " + name + " could not be started";
    workers = IntStream.range(0, maxThreads).mapToObj(Worker::new).toArray(Worker[]::new);
  }

  /** Returns whether the calling thread belongs to this pool. */
  public boolean ownsCurrentThread() {
    return Thread.currentThread() instanceof WorkerThread thread && thread.workers == this;
  }

  /**
   * Wakes or starts a worker, unless all workers are busy.
   *
   * @return false if no worker has a thread and no thread can be started
   */
  public boolean wake() {
    wakeUps.incrementAndGet();
    boolean hasThread = false;
    int maxThreads = limit.getAsInt();
    for (int i = 0; i < maxThreads; i++) {
      if (workers[i].wake()) {
        return true;
      }
      // A busy worker will find the new work, because it checks for wake-ups before it parks.
      hasThread |= workers[i].state.get() != State.ABSENT;
    }
    return hasThread;
  }

  /** Returns whether a worker is available. Workers above the concurrency limit do not count. */
  public boolean hasFreeWorker() {
    int maxThreads = limit.getAsInt();
    for (int i = 0; i < maxThreads; i++) {
      if (workers[i].state.get() != State.WORKING) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether an idle worker will soon poll for work without being woken. */
  public boolean hasPollingWorker() {
    for (Worker worker : workers) {
      if (worker.state.get() == State.POLLING) {
        return true;
      }
    }
    return false;
  }

  /**
   * Ends each thread as soon as it is idle, and waits briefly for the threads to end. Later work is
   * not lost, because {@link #wake} still starts a thread.
   */
  public void close() {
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

  /**
   * Lets a store mark the calling worker as waiting for its connection pool, so that timeouts can
   * name that cause. Does nothing on other threads.
   */
  public static void setWaitingForConnection(boolean isWaiting) {
    if (Thread.currentThread() instanceof WorkerThread thread) {
      thread.waitsForConnection = isWaiting;
    }
  }

  public boolean waitsForConnection() {
    return Arrays.stream(workers)
        .anyMatch(each -> each.thread instanceof WorkerThread thread && thread.waitsForConnection);
  }

  /** Lets idle threads wait for work again after {@link #close}. */
  public void reopen() {
    closed = false;
  }

  private static final class WorkerThread extends Thread {
    private final WorkerPool workers;
    private volatile boolean waitsForConnection;

    WorkerThread(Worker worker, WorkerPool workers) {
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

    /** Unparks the worker's thread, and returns whether it was parked. */
    boolean resume() {
      if (state.compareAndSet(State.IDLE, State.WORKING)
          || state.compareAndSet(State.POLLING, State.WORKING)) {
        LockSupport.unpark(thread);
        return true;
      }
      return false;
    }

    private boolean start() {
      try {
        var started = new WorkerThread(this, WorkerPool.this);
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
      boolean keepRunning = true;
      while (keepRunning) {
        long seenWakeUps = wakeUps.get();
        long pause = work();
        keepRunning = (pause <= 0 && index < limit.getAsInt()) || park(seenWakeUps, pause);
      }
    }

    /**
     * Runs the work function once, and returns the delay until the next run. Catches and logs every
     * failure, including {@link OutOfMemoryError}.
     */
    private long work() {
      try {
        return work.getAsLong();
      } catch (Throwable failure) {
        logger.warnPerExceptionClass(taskFailedMessage, failure);
        return FAILURE_PAUSE_NANOS;
      }
    }

    /**
     * Parks the worker until there is work. Checks the wake-up count first, so that a wake-up that
     * arrived while the worker was busy is not lost. A worker above the concurrency limit passes
     * the wake-up on to another worker.
     *
     * @return false if the worker's thread must end
     */
    private boolean park(long seenWakeUps, long pause) {
      boolean isAboveLimit = index >= limit.getAsInt();
      boolean isPolling = pause != NOTHING_TO_DO && !isAboveLimit;
      State parkedState = isPolling ? State.POLLING : State.IDLE;
      state.set(parkedState);
      if (isAboveLimit) {
        WorkerPool.this.wake();
      } else if (wakeUps.get() != seenWakeUps) {
        state.compareAndSet(parkedState, State.WORKING);
      }
      long end = System.nanoTime() + (isPolling ? pause : closed ? 0 : IDLE_TIMEOUT_NANOS);
      while (state.get() == parkedState) {
        long left = end - System.nanoTime();
        if (left > 0) {
          var unused = Thread.interrupted(); // an interrupted thread would spin instead of parking
          LockSupport.parkNanos(this, left);
        } else if (state.compareAndSet(parkedState, isPolling ? State.WORKING : State.ABSENT)) {
          return isPolling;
        }
      }
      return true;
    }
  }
}
