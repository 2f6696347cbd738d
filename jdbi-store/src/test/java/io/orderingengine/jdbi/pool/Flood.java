package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Threads that repeat a call until they are closed. Other calls are timed in the flood's calls. */
final class Flood implements AutoCloseable {
  /** Only ends a test whose flood has stopped. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /**
   * Without a pause, HikariCP lets a thread take its connection back before a waiting thread wakes.
   */
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final AtomicInteger completed = new AtomicInteger();
  private final List<Future<?>> callers = new ArrayList<>();
  private final List<Future<?>> others = new ArrayList<>();
  private volatile boolean isClosed;

  private static final class Caller extends Thread {
    private final Flood flood;
    private boolean hasWorked;

    Caller(Flood flood, Runnable work) {
      super(work);
      this.flood = flood;
    }
  }

  /** Starts the threads. {@code calls} supplies the call of each thread, by its index. */
  Flood(int threads, IntFunction<Callable<?>> calls) {
    this(threads, false, calls);
  }

  /**
   * Starts the threads.
   *
   * @param sharesRequests whether a call counts only if it has sent a request of its own
   */
  Flood(int threads, boolean sharesRequests, IntFunction<Callable<?>> calls) {
    for (int i = 0; i < threads; i++) {
      Callable<?> call = calls.apply(i);
      var task =
          new FutureTask<>(
              () -> {
                while (!isClosed) {
                  var caller = (Caller) Thread.currentThread();
                  caller.hasWorked = false;
                  call.call();
                  completed.addAndGet(sharesRequests && !caller.hasWorked ? 0 : 1);
                  work(PAUSE);
                }
                return null;
              });
      callers.add(task);
      new Caller(this, task).start();
    }
    Waits.await("the flood has begun")
        .atMost(LIMIT)
        .until(() -> completed.get() > 1 || hasFailed());
  }

  /** Simulates slow work, if the calling thread belongs to a running flood. */
  static void work(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (Thread.currentThread() instanceof Caller caller
        && !caller.flood.isClosed
        && end - System.nanoTime() > 0) {
      caller.hasWorked = true;
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  int completed() {
    return completed.get();
  }

  /**
   * Starts all calls, and returns the names of those that are still running after {@code bound} of
   * the flood's calls.
   */
  <K> List<K> starved(Map<K, Callable<?>> calls, int bound) {
    Map<K, Future<?>> running = new LinkedHashMap<>();
    int last = completed.get() + bound;
    calls.forEach(
        (name, call) -> {
          var task = new FutureTask<>(call);
          running.put(name, task);
          new Thread(task).start();
        });
    Waits.await("the calls end")
        .atMost(LIMIT)
        .until(
            () ->
                completed.get() > last
                    || hasFailed()
                    || running.values().stream().allMatch(Future::isDone));
    others.addAll(running.values());
    return running.keySet().stream().filter(name -> !running.get(name).isDone()).toList();
  }

  private boolean hasFailed() {
    return callers.stream().anyMatch(Future::isDone);
  }

  /** Ends the flood, and asserts that no call has failed. */
  @Override
  public void close() {
    isClosed = true;
    Stream.concat(callers.stream(), others.stream())
        .forEach(call -> assertThat(call).succeedsWithin(LIMIT));
  }
}
