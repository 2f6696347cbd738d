package io.orderingengine.jdbi.pool;

import java.time.Duration;

/** A wait that returns false if it times out. */
@FunctionalInterface
public interface TimedWait {
  /** Waits at most this long, and returns whether the condition holds. */
  boolean await(long nanos) throws InterruptedException;

  /** Keeps waiting after an interrupt, and restores the interrupt flag. */
  static boolean uninterruptibly(Duration timeout, TimedWait wait) {
    long end = System.nanoTime() + timeout.toNanos();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return wait.await(end - System.nanoTime());
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
