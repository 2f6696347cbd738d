package io.orderingengine.spring.console;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a read on a background thread, so that callers can time out if the database does not
 * respond. Only one read runs at a time, and concurrent callers share its result. Thread-safe.
 *
 * <p>This class is public only because the starter uses it for health checks and metrics.
 */
public final class BackgroundRead<T> {
  private final String thread;
  private final Supplier<T> read;
  private @Nullable CompletableFuture<T> last;

  /** Creates a reader that runs {@code read} on a daemon thread named {@code thread}. */
  public BackgroundRead(String thread, Supplier<T> read) {
    this.thread = thread;
    this.read = read;
  }

  /**
   * Starts a read or joins the running read, and waits for its result.
   *
   * @throws CompletionException if the read fails, or with a {@link TimeoutException} as its cause
   *     if the timeout elapses
   */
  public T get(Duration timeout) {
    CompletableFuture<T> running = start();
    var done = new CountDownLatch(1); // the future's own wait could run other tasks
    var unused = running.whenComplete((result, failure) -> done.countDown());
    try {
      if (done.await(timeout.toMillis(), MILLISECONDS)) {
        return running.getNow(null);
      }
      throw new CompletionException(
          "the database has not responded for " + timeout.toMillis() / 1_000.0 + " s",
          new TimeoutException());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }

  /** Starts a read unless one is already running, and returns the running read's future. */
  public synchronized CompletableFuture<T> start() {
    if (last == null || last.isDone()) {
      last = CompletableFuture.supplyAsync(read, this::run);
    }
    return last;
  }

  private void run(Runnable task) {
    var daemon = new Thread(task, thread);
    daemon.setDaemon(true);
    daemon.start();
  }
}
