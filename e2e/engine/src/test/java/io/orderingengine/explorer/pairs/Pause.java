package io.orderingengine.explorer.pairs;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Counts the statements of a call, and stops the call before one of them. Thread-safe. */
final class Pause {
  /** Completes with the statement before which the call has stopped. */
  final CompletableFuture<String> reached = new CompletableFuture<>();

  final CompletableFuture<Void> released = new CompletableFuture<>();

  private final int point;
  private int statements;

  /** Creates a pause before the statement with this index. A negative index never stops. */
  Pause(int point) {
    this.point = point;
  }

  /** Counts a statement, and returns whether the call must stop before it. */
  synchronized boolean isNext() {
    return !released.isDone() && statements++ == point;
  }

  synchronized int statements() {
    return statements;
  }

  /** Stops the calling thread until the pause is released. */
  void stop(String statement) {
    reached.complete(statement);
    released.join();
  }

  /** Waits until the work has ended or a server is in some state; returns false on a timeout. */
  static boolean await(Future<?> work, BooleanSupplier state, Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    while (!endsSoon(work) && !state.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean endsSoon(Future<?> work) {
    try {
      work.get(10, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException running) {
      return false;
    } catch (InterruptedException | ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }
}
