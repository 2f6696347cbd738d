package io.orderingengine.contract.support;

import io.orderingengine.contract.groups.GroupInterceptingStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** An engine call that runs on its own thread, so that a test can observe it while it blocks. */
public final class BackgroundCall<R> {
  private static final int TIMEOUT_SECONDS = 120;
  private static final long POLL_INTERVAL_NANOS = 20_000;

  private final CompletableFuture<R> future = new CompletableFuture<>();
  private final Thread thread;
  private volatile boolean interrupted;

  public BackgroundCall(Supplier<R> call) {
    thread = new Thread(() -> run(call), "caller");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(Supplier<R> call) {
    R value = null;
    Throwable thrown = null;
    try {
      value = call.get();
    } catch (RuntimeException | Error failure) {
      thrown = failure;
    }
    interrupted = Thread.currentThread().isInterrupted();
    if (thrown == null) {
      future.complete(value);
    } else {
      future.completeExceptionally(thrown);
    }
  }

  public Thread thread() {
    return thread;
  }

  public boolean isDone() {
    return future.isDone();
  }

  /** Returns whether the thread's interrupt flag was set when the call returned. */
  public boolean isInterrupted() {
    return interrupted;
  }

  /**
   * Returns whether the call is parked inside the engine, as opposed to blocked in the store or on
   * a lock.
   */
  public boolean isQueued() {
    return isQueued(thread);
  }

  private static boolean isQueued(Thread thread) {
    Object blocker = LockSupport.getBlocker(thread);
    return blocker != null
        && blocker.getClass().getName().startsWith("io.orderingengine.internal.")
        && (thread.getState() == Thread.State.TIMED_WAITING
            || thread.getState() == Thread.State.WAITING);
  }

  public void awaitQueuedOrDone() {
    await("waits in the engine or returns", () -> isQueued() || future.isDone());
  }

  /** Waits until {@code thread} is parked inside the engine. */
  static void awaitQueued(Thread thread) {
    await("waits in the engine", () -> isQueued(thread));
  }

  /** Polls until the condition is true, and fails the test on timeout. */
  public static void await(String description, BooleanSupplier condition) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("timed out waiting until a call " + description);
      }
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
    }
  }

  /**
   * Waits until the call has returned, or until its thread has cleared the interrupt flag and
   * parked again.
   */
  public void awaitInterruptSeen() {
    await("notices its interrupt", () -> !thread.isInterrupted() || future.isDone());
    awaitQueuedOrDone();
  }

  public CompletableFuture<R> future() {
    return future;
  }

  /** Waits for the call and returns its result, or rethrows its exception. */
  public R result() {
    try {
      return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      GroupInterceptingStore.throwUnchecked(e.getCause());
      throw new IllegalStateException(e);
    } catch (InterruptedException | TimeoutException e) {
      throw new AssertionError("the call did not return", e);
    }
  }

  /** Waits for the call and returns its exception, or null if it returned normally. */
  public Throwable failure() {
    try {
      return future.handle((value, thrown) -> thrown).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new AssertionError("the call did not return", e);
    }
  }
}
