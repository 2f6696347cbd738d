package io.orderingengine.spring.console.internal.orderlist;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** Works on many orders from several threads, so that their reads and commits share round trips. */
final class BulkThreads implements AutoCloseable {
  /** The number of orders that are processed between two checks of a time limit. */
  static final int CHUNK_SIZE = 64;

  private static final int THREADS = 8;

  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          THREADS, task -> new Thread(task, "ordering-engine-console-bulk"));

  /**
   * Throws a task's failure. Waits without {@code join}, which could run other tasks on this
   * thread.
   */
  <T> void forEach(List<T> items, Consumer<T> work) {
    var done = new Semaphore(0);
    var all =
        CompletableFuture.allOf(
            items.stream()
                .map(item -> CompletableFuture.runAsync(() -> work.accept(item), threads))
                .toArray(CompletableFuture<?>[]::new));
    var unused = all.whenComplete((result, thrown) -> done.release());
    done.acquireUninterruptibly();
    try {
      all.getNow(null);
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
    }
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
