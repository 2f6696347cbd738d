package io.orderingengine.jdbi.pool;

import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.support.CallerStackTraces;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The callers of one request, which an engine's thread sends. Callers join until the request has
 * its turn, and then only wait for their results. Thread-safe.
 *
 * <p>A request of several callers that seems stuck is hedged: it is sent again for the whole batch,
 * and the first result counts.
 *
 * <p>The batch's monitor guards its state. Nobody waits while holding it, and completing the batch
 * allocates nothing, so that a full heap leaves no caller waiting.
 *
 * @param <K> a caller's key
 * @param <R> the result for all keys
 */
final class ReadBatch<K, R extends @Nullable Object> {
  static final int MAX_CALLERS = 256;
  private static final int MAX_REQUESTS = 3;

  private final ReadQueue queue;
  private final Function<Set<K>, R> request;
  private final ReadPace pace;
  private final Consumer<ReadBatch<K, R>> onClose;
  private final long calledAt;
  private final Set<K> keys = new HashSet<>();
  private final List<Thread> callers = new ArrayList<>();

  // The numbers of requests that were queued, that have had their turn, and that have failed.
  private int queued = 1;
  private int begun;
  private int failed;

  private int timedOutCallers;
  private long lastBegunAt;
  private @Nullable Supplier<R> result;
  private @Nullable Throwable failure;
  private volatile boolean hasThread;
  private volatile boolean isDone;

  /**
   * Opens a batch for the calling thread, which must then call {@link #send}.
   *
   * @param calledAt the {@link System#nanoTime} from which the wait for a turn counts
   * @param onClose called at least once when no more callers can join
   */
  ReadBatch(
      ReadQueue queue,
      K key,
      long calledAt,
      Function<Set<K>, R> request,
      ReadPace pace,
      Consumer<ReadBatch<K, R>> onClose) {
    this.queue = queue;
    this.calledAt = calledAt;
    this.request = request;
    this.pace = pace;
    this.onClose = onClose;
    keys.add(key);
    callers.add(Thread.currentThread());
  }

  /** Adds the calling thread, unless the batch is full or closed. */
  synchronized boolean join(K key) {
    if (begun > 0 || isDone || callers.size() == MAX_CALLERS) {
      return false;
    }
    keys.add(key);
    return callers.add(Thread.currentThread());
  }

  /** Queues a request. With {@code needsLane}, it first lets a running request of its kind end. */
  void send(boolean needsLane) {
    try {
      queue.execute(() -> run(needsLane));
    } catch (OutOfMemoryError e) {
      fail(e);
    }
  }

  private void run(boolean needsLane) {
    hasThread = true;
    Semaphore lane = null;
    try {
      if (!isDone) {
        lane = needsLane ? pace.awaitLane() : null;
        Duration waited = Duration.ofNanos(System.nanoTime() - calledAt);
        complete(queue.<@Nullable Supplier<R>>inTurn(waited, this::begin, this::fetch), null);
      }
    } catch (Throwable e) {
      fail(e);
    } finally {
      if (lane != null) {
        lane.release(); // last, so that quick callers can join the next batch
      }
    }
  }

  private void begin() {
    synchronized (this) {
      begun++;
      lastBegunAt = System.nanoTime();
    }
    onClose.accept(this);
  }

  /** Sends the request, or returns null if nobody needs it any more. */
  private @Nullable Supplier<R> fetch() {
    if (isDone) {
      return null;
    }
    long start = System.nanoTime();
    R found = request.apply(keys);
    if (!isDone) {
      pace.record(System.nanoTime() - start);
    }
    return () -> found;
  }

  /** Fails the batch, unless another of its requests may still succeed. */
  private void fail(Throwable cause) {
    synchronized (this) {
      if (++failed < queued) {
        return;
      }
    }
    complete(null, cause);
  }

  private void complete(@Nullable Supplier<R> found, @Nullable Throwable cause) {
    synchronized (this) {
      if (isDone) {
        return;
      }
      result = found;
      failure = cause;
      isDone = true;
    }
    for (int i = 0; i < callers.size(); i++) {
      LockSupport.unpark(callers.get(i));
    }
    onClose.accept(this);
  }

  /**
   * Waits for the result or the failure. Keeps waiting after an interrupt, and restores the flag.
   */
  void await() {
    long start = System.nanoTime();
    Duration timeLeft = queue.timeLeft();
    boolean interrupted = false;
    try {
      while (!isDone) {
        Duration limit = timeLeft != null || hasThread ? timeLeft : queue.threadTimeout;
        long left = limit == null ? Long.MAX_VALUE : limit.toNanos() - (System.nanoTime() - start);
        if (left <= 0) {
          throw giveUp();
        }
        long pause = nanosUntilHedge();
        if (pause <= 0) {
          send(/* needsLane= */ false);
        } else if (!isDone) {
          LockSupport.parkNanos(this, Math.min(pause, left));
          interrupted |= Thread.interrupted();
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns when to ask again. If that is not positive, the caller must send the next request. */
  private synchronized long nanosUntilHedge() {
    if (begun < queued || queued >= Math.min(MAX_REQUESTS, callers.size())) {
      return pace.hedgeNanos();
    }
    long pause = queued * pace.hedgeNanos() - (System.nanoTime() - lastBegunAt);
    if (pause <= 0) {
      queued++;
    }
    return pause;
  }

  /** Returns the exception for a caller whose time is up. The last caller cancels the batch. */
  private StoreException giveUp() {
    boolean hasBegun;
    synchronized (this) {
      hasBegun = begun > 0;
      if (++timedOutCallers == callers.size()) {
        isDone = true;
      }
    }
    onClose.accept(this);
    if (hasThread && !hasBegun) {
      return new StoreUnavailableException(
          "cannot get a connection from the pool: none became available within the call's timeout");
    }
    return new StoreTimeoutException(
        hasBegun
            ? "the database did not answer a read within the call's timeout"
            : "the query did not start within its timeout, because too many earlier queries are waiting");
  }

  synchronized boolean wasOpenedByCaller() {
    return callers.get(0).equals(Thread.currentThread());
  }

  /**
   * Returns whether the batch has failed, and the caller might have succeeded without the others.
   */
  synchronized boolean hasFailedForOthers() {
    return failure != null && (!wasOpenedByCaller() || (begun > 0 && keys.size() > 1));
  }

  /** Returns whether the batch has failed in a way that another caller's key can cause. */
  synchronized boolean mayHaveBadKey() {
    return failure != null
        && begun > 0
        && keys.size() > 1
        && !(failure instanceof StoreUnavailableException);
  }

  /** Returns the result after {@link #await}, or throws the caller's own copy of the failure. */
  R result() {
    if (result != null) {
      return result.get();
    }
    if (failure instanceof Error error) {
      throw error;
    }
    RuntimeException thrown =
        failure instanceof RuntimeException own ? own : new IllegalStateException(failure);
    throw callers.size() == 1
        ? CallerStackTraces.forSingleCaller(thrown)
        : CallerStackTraces.forGroupMember(thrown);
  }
}
