package io.orderingengine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * The default executor for async stages: a virtual thread per task on Java 21 and newer, otherwise
 * the default executor of {@link CompletableFuture}.
 */
final class DefaultExecutor {
  private DefaultExecutor() {}

  /** Returns an executor that runs its tasks with the calling thread's context class loader. */
  static Executor get() {
    Executor threads = threads();
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return task ->
        threads.execute(
            () -> {
              Thread thread = Thread.currentThread();
              ClassLoader own = thread.getContextClassLoader();
              thread.setContextClassLoader(loader);
              try {
                task.run();
              } finally {
                thread.setContextClassLoader(own);
              }
            });
  }

  private static Executor threads() {
    try {
      return (Executor) Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
    } catch (ReflectiveOperationException olderJvm) {
      return new CompletableFuture<>().defaultExecutor();
    }
  }
}
