package io.orderingengine.contract.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.groups.GroupInterceptingStore.ObservedGroup;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A gate that blocks commit threads until the test releases them. Interrupts do not release them.
 */
final class CommitThreadGate implements Consumer<ObservedGroup> {
  private static final int TIMEOUT_SECONDS = 120;
  private static final int ALL = 1_000_000;

  private final Semaphore arrivals = new Semaphore(0);
  private final Semaphore permits = new Semaphore(0);

  @Override
  public void accept(ObservedGroup group) {
    arrivals.release();
    permits.acquireUninterruptibly();
  }

  /** Waits until {@code count} more threads have reached the gate. */
  void awaitBlocked(int count) {
    try {
      assertThat(arrivals.tryAcquire(count, TIMEOUT_SECONDS, TimeUnit.SECONDS))
          .as("whether %d groups reach the gate", count)
          .isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  void releaseOne() {
    permits.release();
  }

  /** Releases all blocked threads, and leaves the gate open. */
  void releaseAll() {
    permits.release(ALL);
  }
}
