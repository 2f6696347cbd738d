package io.orderingengine.spring.console;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a read on its own thread, so that an unresponsive database does not block callers for long.
 * Only one read runs at a time: callers that arrive meanwhile wait for the same result.
 * Thread-safe.
 *
 * <p>Public because the starter reads its health and metrics this way too.
 */
public final class BackgroundRead<T> {
  private final String thread;
  private final Supplier<T> read;
  private @Nullable CompletableFuture<T> last;

  /**
   * @param thread the name of the thread
   */
  public BackgroundRead(String thread, Supplier<T> read) {
    this.thread = thread;
    this.read = read;
  }

  /**
   * Returns the value.
   *
   * @throws CompletionException if the read fails; the cause is a {@link TimeoutException} if it
   *     takes too long
   */
  public T get(Duration patience) {
    try {
      return start().get(patience.toMillis(), MILLISECONDS);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (TimeoutException e) {
      throw new CompletionException(
          "the database has not responded for " + patience.toMillis() / 1_000.0 + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }

  /** Begins to read, unless the last attempt is still running, and returns the attempt. */
  synchronized CompletableFuture<T> start() {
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
