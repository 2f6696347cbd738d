package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.support.ThrottledLogger;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Refuses new demand that the shop has no time for. It judges only the engine's queue.
 *
 * <p>It counts the new demand that arrives and that is served in windows of a fifth of the command
 * timeout. A pause is a third of the timeout. The times below are for the default of 10 s. Each
 * arrival gets the answer of the first rule that applies:
 *
 * <ol>
 *   <li>If no group has succeeded for a pause (3.3 s), it is admitted. An outage is no overload, so
 *       it also ends one, and calls that waited through it are no evidence for the next.
 *   <li>If the queue is hopeless, it is refused. That takes three facts: the oldest arrival has
 *       waited over 5 s; more arrived than was served, both in the last window (2 s) and in the
 *       last three; and the queue is longer than the best three consecutive windows of the last six
 *       would serve in 10 s.
 *   <li>If the shop is overloaded, more arrived than was served in the last window, and the queue
 *       holds as much as that window has served, it is refused.
 *   <li>Otherwise it is admitted, because a burst or a failover's backlog may still drain in time.
 * </ol>
 *
 * <p>The shop is overloaded for a pause after each refusal, and after each arrival that timed out
 * in the queue. For example, a shop serves 200 per second, and 800 arrive. After 6.7 s the oldest
 * has waited 5 s, and rule 2 begins to refuse. Rule 3 then keeps at most 400 waiting.
 *
 * <p>All times are values of {@link System#nanoTime}. Thread-safe; only commit threads take the
 * lock.
 */
final class LoadShedder {
  private static final String MESSAGE =
      "the shop is overloaded: more checkouts, coupon requests and registrations arrive than it can"
          + " serve; try again later";

  private static final int WINDOWS_PER_TIMEOUT = 5;

  /** Single windows vary too much to predict a wait, so rates are taken over this many. */
  private static final int WINDOWS_PER_RATE = 3;

  private final ThrottledLogger logger =
      new ThrottledLogger(System.getLogger("io.orderingengine.execution"));
  private final long windowNanos;
  private final long pauseNanos;
  private final AtomicInteger arrived = new AtomicInteger();

  // The new demand of the recent windows, newest first. They reach back more than one timeout.
  private final int[] recentlyServed = new int[WINDOWS_PER_TIMEOUT + 1];
  private final int[] recentlyArrived = new int[WINDOWS_PER_RATE];

  private int served;
  private long windowStart;

  private volatile int queueLimit = Integer.MAX_VALUE;
  private volatile long hopelessQueue = Long.MAX_VALUE;
  private volatile long lastGroupAt;
  private volatile long steadySince;
  private volatile long overloadedUntil;

  LoadShedder(Duration timeout, long now) {
    windowNanos = timeout.toNanos() / WINDOWS_PER_TIMEOUT;
    pauseNanos = timeout.toNanos() / 3;
    windowStart = now;
    lastGroupAt = now;
    steadySince = now;
    overloadedUntil = now;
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
    boolean isExcess = overloadedUntil - now > 0 && waiting >= queueLimit;
    if ((isHopeless || isExcess) && !isStalled(now)) {
      throw overload(now);
    }
  }

  /** Records that an arrival has timed out, and returns the cause if that proves an overload. */
  @Nullable ShopOverloadedException recordTimeout(long arrivedAt, long now) {
    return arrivedAt - steadySince >= 0 && !isStalled(now) ? overload(now) : null;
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

  /** Records a successful group, which has answered this much new demand. */
  synchronized void recordGroup(int demand, long now) {
    if (isStalled(now)) {
      steadySince = now;
      overloadedUntil = now;
    }
    lastGroupAt = now;
    served += demand;
    if (now - windowStart >= windowNanos) {
      endWindow(now);
    }
  }

  private void endWindow(long now) {
    push(recentlyArrived, arrived.getAndSet(0));
    push(recentlyServed, served);
    queueLimit = recentlyArrived[0] > served ? Math.max(1, served) : Integer.MAX_VALUE;
    hopelessQueue = isGrowing() ? bestPerTimeout() : Long.MAX_VALUE;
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
