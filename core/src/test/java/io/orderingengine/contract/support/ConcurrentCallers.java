package io.orderingengine.contract.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;

/** Runs a call on many threads that all start at the same moment. */
public final class ConcurrentCallers {
  private static final int TIMEOUT_SECONDS = 120;

  /** The test threads that are currently waiting for their callers to finish. */
  private static final Set<Thread> WAITING = ConcurrentHashMap.newKeySet();

  private ConcurrentCallers() {}

  /**
   * Runs {@code call} once per caller, passing the caller's index, and returns the results in index
   * order. Fails the test if any call throws.
   */
  public static <R> List<R> run(int callers, IntFunction<R> call) {
    ExecutorService threads =
        Executors.newFixedThreadPool(callers, work -> new Thread(work, "caller"));
    WAITING.add(Thread.currentThread());
    try {
      var ready = new CountDownLatch(callers);
      var start = new CountDownLatch(1);
      List<Future<R>> calls = new ArrayList<>();
      for (int i = 0; i < callers; i++) {
        calls.add(threads.submit(waiting(ready, start, call, i)));
      }
      ready.await();
      start.countDown();
      return results(calls);
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    } finally {
      WAITING.remove(Thread.currentThread());
      threads.shutdownNow();
    }
  }

  /** Returns whether the given test thread is currently running concurrent callers. */
  public static boolean isRunningFor(Thread test) {
    return WAITING.contains(test);
  }

  private static <R> Callable<R> waiting(
      CountDownLatch ready, CountDownLatch start, IntFunction<R> call, int index) {
    return () -> {
      ready.countDown();
      start.await();
      return call.apply(index);
    };
  }

  private static <R> List<R> results(List<Future<R>> calls) throws InterruptedException {
    List<R> results = new ArrayList<>();
    List<Throwable> failures = new ArrayList<>();
    for (Future<R> call : calls) {
      try {
        results.add(call.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
      } catch (ExecutionException e) {
        failures.add(e.getCause());
      } catch (TimeoutException e) {
        failures.add(e);
      }
    }
    assertThat(failures).as("callers that failed, by %s", causes(failures)).isEmpty();
    return results;
  }

  private static List<String> causes(List<Throwable> failures) {
    return failures.stream()
        .map(ConcurrentCallers::rootCause)
        .map(Throwable::toString)
        .distinct()
        .toList();
  }

  private static Throwable rootCause(Throwable failure) {
    return failure.getCause() == null ? failure : rootCause(failure.getCause());
  }
}
