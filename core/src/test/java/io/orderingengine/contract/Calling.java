package io.orderingengine.contract;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** An engine call that runs on its own thread, so that a test can observe it while it blocks. */
public final class Calling<R> {
  private static final int PATIENCE_SECONDS = 120;
  private static final long PAUSE = 20_000;

  private final CompletableFuture<R> answer = new CompletableFuture<>();
  private final Thread thread;
  private volatile boolean interrupted;

  Calling(Supplier<R> call) {
    thread = new Thread(() -> run(call), "caller");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(Supplier<R> call) {
    R told = null;
    Throwable thrown = null;
    try {
      told = call.get();
    } catch (RuntimeException | Error failure) {
      thrown = failure;
    }
    interrupted = Thread.currentThread().isInterrupted();
    if (thrown == null) {
      answer.complete(told);
    } else {
      answer.completeExceptionally(thrown);
    }
  }

  Thread thread() {
    return thread;
  }

  boolean isDone() {
    return answer.isDone();
  }

  /** Returns whether the thread's interrupt flag was set when the call returned. */
  boolean isInterrupted() {
    return interrupted;
  }

  /**
   * Returns whether the call is parked inside the engine, as opposed to blocked in the store or on
   * a lock.
   */
  boolean isQueued() {
    return isQueued(thread);
  }

  private static boolean isQueued(Thread thread) {
    Object blocker = LockSupport.getBlocker(thread);
    return blocker != null
        && blocker.getClass().getName().startsWith("io.orderingengine.internal.")
        && (thread.getState() == Thread.State.TIMED_WAITING
            || thread.getState() == Thread.State.WAITING);
  }

  void awaitQueuedOrDone() {
    await("waits in the engine or returns", () -> isQueued() || answer.isDone());
  }

  /** Waits until {@code thread} is parked inside the engine. */
  static void awaitQueued(Thread thread) {
    await("waits in the engine", () -> isQueued(thread));
  }

  /** Polls until the condition is true, and fails the test on timeout. */
  static void await(String what, BooleanSupplier holds) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (!holds.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("timed out waiting until a call " + what);
      }
      LockSupport.parkNanos(PAUSE);
    }
  }

  /** Waits until the call has consumed its interrupt and is parked again, or has returned. */
  void awaitInterruptSeen() {
    await("notices its interrupt", () -> !thread.isInterrupted() || answer.isDone());
    awaitQueuedOrDone();
  }

  CompletableFuture<R> answer() {
    return answer;
  }

  /** Waits for the call and returns its result, or rethrows its exception. */
  public R told() {
    try {
      return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      StagedStore.fail(e.getCause());
      throw new IllegalStateException(e);
    } catch (InterruptedException | TimeoutException e) {
      throw new AssertionError("the call was not answered", e);
    }
  }

  /** Waits for the call and returns its exception, or null if it returned normally. */
  Throwable failure() {
    try {
      return answer.handle((told, thrown) -> thrown).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new AssertionError("the call was not answered", e);
    }
  }
}
