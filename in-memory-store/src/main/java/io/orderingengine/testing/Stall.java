package io.orderingengine.testing;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A store call that blocks until the test releases it. Between {@link #awaitCall} and {@link
 * #release}, the test can make other calls. Closing the {@link TestShop} also releases the blocked
 * call. Thread-safe.
 */
public final class Stall {
  private static final int TIMEOUT_SECONDS = 30;

  private final CountDownLatch reached = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);

  Stall() {}

  /**
   * Waits until the call has started and is blocked.
   *
   * @throws AssertionError if the call does not start within 30 seconds
   */
  public void awaitCall() {
    if (!await(reached)) {
      throw new AssertionError(
          "the store call that should stall did not start: check that the code under test makes it");
    }
  }

  /** Unblocks the call. Releasing it again has no effect. */
  public void release() {
    released.countDown();
  }

  /** Blocks the calling thread until {@link #release} is called, or throws after 30 seconds. */
  void block() {
    reached.countDown();
    if (!await(released)) {
      throw new IllegalStateException(
          "the test did not release this call: call release() within 30 seconds");
    }
  }

  /** Waits for the latch. Returns false after 30 seconds or if the thread is interrupted. */
  private static boolean await(CountDownLatch latch) {
    try {
      return latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
