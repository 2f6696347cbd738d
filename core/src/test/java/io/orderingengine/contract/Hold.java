package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.StagedStore.Seen;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A gate that blocks commit threads until the test releases them. Interrupts do not release them.
 */
final class Hold implements Consumer<Seen> {
  private static final int PATIENCE_SECONDS = 120;
  private static final int ALL = 1_000_000;

  private final Semaphore held = new Semaphore(0);
  private final Semaphore free = new Semaphore(0);

  @Override
  public void accept(Seen group) {
    held.release();
    free.acquireUninterruptibly();
  }

  /** Waits until {@code count} more threads have reached the gate. */
  void awaitHeld(int count) {
    try {
      assertThat(held.tryAcquire(count, PATIENCE_SECONDS, TimeUnit.SECONDS))
          .as("whether %d groups come to where they are held", count)
          .isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  void letOneGo() {
    free.release();
  }

  /** Releases all blocked threads, and leaves the gate open. */
  void letGo() {
    free.release(ALL);
  }
}
