package io.orderingengine.examples.demos;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.DelegatingProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/** Runs a demo's tasks on a thread pool, and shows a progress bar. */
final class ParallelTaskRunner {
  private ParallelTaskRunner() {}

  /**
   * Runs all tasks, and returns their results in task order.
   *
   * @throws IllegalStateException if a task fails
   */
  static <T> List<T> run(String name, int threads, List<Callable<T>> tasks, PrintStream out) {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try (ProgressBar progress = progress(name, tasks.size(), out)) {
      List<Future<T>> running = new ArrayList<>();
      for (Callable<T> task : tasks) {
        running.add(
            pool.submit(
                () -> {
                  T result = task.call();
                  progress.step();
                  return result;
                }));
      }
      List<T> results = new ArrayList<>();
      for (Future<T> each : running) {
        results.add(each.get());
      }
      return results;
    } catch (ExecutionException failed) {
      throw new IllegalStateException(name + " failed: " + failed.getCause(), failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(name + " was interrupted", interrupted);
    } finally {
      pool.shutdownNow();
    }
  }

  /**
   * Returns a progress bar. If the output is not a terminal, the bar prints a line every two
   * seconds.
   */
  @SuppressWarnings("SystemConsoleNull") // on Java 22 to 24, a console need not be a terminal
  private static ProgressBar progress(String name, int tasks, PrintStream out) {
    boolean terminal = out == System.out && System.console() != null;
    ProgressBarBuilder progress =
        ProgressBar.builder()
            .setTaskName("%-12s".formatted(name))
            .setInitialMax(tasks)
            .setStyle(ProgressBarStyle.ASCII);
    return terminal
        ? progress
            .setUpdateIntervalMillis(100)
            .setConsumer(new ConsoleProgressBarConsumer(out))
            .build()
        : progress
            .setUpdateIntervalMillis(2_000)
            .setConsumer(new DelegatingProgressBarConsumer(lines(out), 80))
            .build();
  }

  /** Returns a consumer that prints lines, and skips consecutive duplicates. */
  private static Consumer<String> lines(PrintStream out) {
    var last = new AtomicReference<String>();
    return line -> {
      if (!line.equals(last.getAndSet(line))) {
        out.println(line.strip());
      }
    };
  }
}
