package io.orderingengine.support;

import java.time.Duration;

/**
 * A listener for a single call, from {@link CallerContext#capture}, that also reports lock waits.
 */
public interface LockWaitListener {
  /**
   * Called just before the end of a command that has waited for a lock.
   *
   * @param lock a description of the locked row, without a customer's id
   * @param time the time from the attempt that met the lock to the result
   */
  void waitedForLock(String lock, Duration time);
}
