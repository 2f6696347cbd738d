package io.orderingengine.internal.execution;

import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.support.ThrottledLogger;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Refuses new demand that the shop has no time for.
 *
 * <p>A long queue is no evidence of overload, because a burst or the backlog of a failover may
 * still drain in time. An overload begins when new demand times out in the queue although groups
 * have succeeded throughout its wait. A steep rush would by then have queued thousands of calls in
 * vain. So it also begins after half of such a wait, if the queue is still growing, and not even
 * the best recent rate would drain it within the timeout.
 *
 * <p>From then on, the queue holds as much new demand as the last window has served, and the rest
 * is refused for as long as more arrives than is served. The overload ends after a pause in the
 * refusals, or in the groups.
 *
 * <p>If the JVM is the bottleneck, the backlog forms among the callers' threads instead of in the
 * queue. So an overload also begins when most callers of a window wake more than a pause after
 * their results. During an overload, new demand is also refused while callers wake late.
 *
 * <p>A window is a fifth of the command timeout, and a pause is a third. All times are values of
 * {@link System#nanoTime}. Thread-safe; only commit threads take the lock.
 */
final class LoadShedder {
  private static final String MESSAGE =
      "the shop is overloaded: more checkouts, coupon requests and registrations arrive than it can"
          + " serve; try again later";

  /** A few stuck threads in a quiet shop are no overload. */
  private static final int MIN_STARVED_CALLERS = 100;

  private static final int WINDOWS_PER_TIMEOUT = 5;

  /** Single windows vary too much to predict a wait, so rates are taken over this many. */
  private static final int WINDOWS_PER_RATE = 3;

  private final ThrottledLogger logger =
      new ThrottledLogger(System.getLogger("io.orderingengine.execution"));
  private final long windowNanos;
  private final long pauseNanos;
  private final AtomicInteger arrived = new AtomicInteger();
  private final AtomicInteger starvedCallers = new AtomicInteger();

  // The new demand of the recent windows, newest first. They reach back more than one timeout.
  private final int[] recentlyServed = new int[WINDOWS_PER_TIMEOUT + 1];
  private final int[] recentlyArrived = new int[WINDOWS_PER_RATE];

  private int answered;
  private int served;
  private long windowStart;

  private volatile int queueLimit = Integer.MAX_VALUE;
  private volatile long hopelessQueue = Long.MAX_VALUE;
  private volatile long lastGroupAt;
  private volatile long steadySince;
  private volatile long overloadedUntil;
  private volatile long callersLagUntil;

  LoadShedder(Duration timeout, long now) {
    windowNanos = timeout.toNanos() / WINDOWS_PER_TIMEOUT;
    pauseNanos = timeout.toNanos() / 3;
    windowStart = now;
    lastGroupAt = now;
    steadySince = now;
    overloadedUntil = now;
    callersLagUntil = now;
  }

  /**
   * Counts an arrival, and throws if it must not queue behind the new demand that is waiting.
   *
   * @param oldestAt when the first of the waiting arrivals was queued
   */
  void admit(int waiting, long oldestAt, long now) {
    arrived.incrementAndGet();
    boolean isHopeless =
        waiting > hopelessQueue
            && oldestAt - steadySince >= 0
            && 2 * (now - oldestAt) > WINDOWS_PER_TIMEOUT * windowNanos;
    boolean isExcess =
        overloadedUntil - now > 0 && (waiting >= queueLimit || callersLagUntil - now > 0);
    if ((isHopeless || isExcess) && !isStalled(now)) {
      throw overload(now);
    }
  }

  /** Records that an arrival has timed out, and returns the cause if that proves an overload. */
  @Nullable ShopOverloadedException recordTimeout(long arrivedAt, long now) {
    return arrivedAt - steadySince >= 0 && !isStalled(now) ? overload(now) : null;
  }

  /** Records that a blocked caller runs again. */
  void recordWakeUp(long completedAt, long now) {
    long excess = now - completedAt - windowNanos / 4;
    if (excess > 0 && completedAt - steadySince >= 0) {
      callersLagUntil = now + Math.min(excess, windowNanos);
      if (now - completedAt > pauseNanos) {
        starvedCallers.incrementAndGet();
      }
    }
  }

  private ShopOverloadedException overload(long now) {
    overloadedUntil = now + pauseNanos;
    return warnOfOverload();
  }

  /** Logs a throttled warning, and returns the exception that explains a failed call. */
  ShopOverloadedException warnOfOverload() {
    logger.warn(
        "the shop is overloaded: it finishes the orders that were placed, and refuses the checkouts,"
            + " coupon requests and registrations that it has no time for; see"
            + " docs/operations/production.md#beyond-capacity");
    return new ShopOverloadedException(MESSAGE);
  }

  /** Returns whether no group has succeeded for a while. */
  boolean isStalled(long now) {
    return now - lastGroupAt > pauseNanos;
  }

  /**
   * Records a successful group of {@code size} commands, which has answered this much new demand.
   */
  synchronized void recordGroup(int size, int demand, long now) {
    if (isStalled(now)) {
      starvedCallers.set(0);
      steadySince = now;
      overloadedUntil = now;
    }
    lastGroupAt = now;
    served += demand;
    answered += size;
    if (now - windowStart >= windowNanos) {
      endWindow(now);
    }
  }

  private void endWindow(long now) {
    push(recentlyArrived, arrived.getAndSet(0));
    push(recentlyServed, served);
    queueLimit = recentlyArrived[0] > served ? Math.max(1, served) : Integer.MAX_VALUE;
    hopelessQueue = isGrowing() ? bestPerTimeout() : Long.MAX_VALUE;
    if (starvedCallers.getAndSet(0) > Math.max(MIN_STARVED_CALLERS, answered / 2)) {
      overloadedUntil = now + pauseNanos;
    }
    answered = 0;
    served = 0;
    windowStart = now;
  }

  /** A burst makes the queue grow only once, so the newest window must agree. */
  private boolean isGrowing() {
    return recentlyArrived[0] > recentlyServed[0]
        && sum(recentlyArrived, 0) > sum(recentlyServed, 0);
  }

  /** Returns how much new demand the best recent rate serves within the timeout. */
  private long bestPerTimeout() {
    long best = 0;
    for (int first = 0; first + WINDOWS_PER_RATE <= recentlyServed.length; first++) {
      best = Math.max(best, sum(recentlyServed, first));
    }
    return best * WINDOWS_PER_TIMEOUT / WINDOWS_PER_RATE;
  }

  private static long sum(int[] windows, int first) {
    long sum = 0;
    for (int i = first; i < first + WINDOWS_PER_RATE; i++) {
      sum += windows[i];
    }
    return sum;
  }

  private static void push(int[] windows, int newest) {
    System.arraycopy(windows, 0, windows, 1, windows.length - 1);
    windows[0] = newest;
  }
}
