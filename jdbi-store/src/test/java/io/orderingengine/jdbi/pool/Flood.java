package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Threads that repeat a slow call until they are closed. Other calls are timed in the flood's
 * calls.
 */
final class Flood implements AutoCloseable {
  /** Only ends a test whose flood has stopped. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /**
   * Without a pause, HikariCP lets a thread take its connection back before a waiting thread wakes.
   */
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final AtomicInteger completed = new AtomicInteger();
  private final AtomicInteger delays = new AtomicInteger();
  private final AtomicInteger fastCalls = new AtomicInteger();
  private final Set<Thread> timedThreads = ConcurrentHashMap.newKeySet();
  private final Duration callTime;
  private final List<Future<?>> callers = new ArrayList<>();
  private final List<Future<?>> others = new ArrayList<>();
  private volatile boolean isClosed;

  /** Creates a flood in which each call must take at least {@code callTime}. */
  Flood(Duration callTime) {
    this.callTime = callTime;
  }

  /** Starts the threads. {@code calls} supplies the call of each thread, by its index. */
  void start(int threads, IntFunction<Callable<?>> calls) {
    for (int i = 0; i < threads; i++) {
      Callable<?> call = calls.apply(i);
      var task =
          new FutureTask<>(
              () -> {
                repeat(call);
                return null;
              });
      callers.add(task);
      new Thread(task).start();
    }
    Waits.await("the flood has begun").atMost(LIMIT).until(() -> completed() > 1 || hasFailed());
  }

  private void repeat(Callable<?> call) throws Exception {
    while (!isClosed) {
      long start = System.nanoTime();
      call.call();
      if (System.nanoTime() - start < callTime.toNanos() && !isClosed) {
        fastCalls.incrementAndGet();
      }
      completed.incrementAndGet();
      pause(PAUSE);
    }
  }

  /**
   * Simulates slow work. Only the threads of the timed calls are exempt, because any of the
   * engine's threads may work for the flood.
   */
  void work(Duration time) {
    if (!time.isZero() && !timedThreads.contains(Thread.currentThread())) {
      pause(time);
      delays.incrementAndGet();
    }
  }

  private void pause(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (!isClosed && end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  /** Returns the number of completed calls. Calls that have shared a request count once. */
  int completed() {
    return Math.min(completed.get(), delays.get());
  }

  /**
   * Starts all calls, and returns the names of those that are still running after {@code bound} of
   * the flood's calls.
   */
  <K> List<K> starved(Map<K, Callable<?>> calls, int bound) {
    Map<K, Future<?>> running = new LinkedHashMap<>();
    int last = completed() + bound;
    calls.forEach(
        (name, call) -> {
          var task = new FutureTask<>(call);
          running.put(name, task);
          var thread = new Thread(task);
          timedThreads.add(thread);
          thread.start();
        });
    Waits.await("the calls end")
        .atMost(LIMIT)
        .until(
            () ->
                completed() > last
                    || hasFailed()
                    || running.values().stream().allMatch(Future::isDone));
    others.addAll(running.values());
    return running.keySet().stream().filter(name -> !running.get(name).isDone()).toList();
  }

  private boolean hasFailed() {
    return callers.stream().anyMatch(Future::isDone);
  }

  /** Ends the flood, and asserts that no call has failed or escaped its delay. */
  @Override
  public void close() {
    isClosed = true;
    Stream.concat(callers.stream(), others.stream())
        .forEach(call -> assertThat(call).succeedsWithin(LIMIT));
    assertThat(fastCalls).as("calls of the flood that were not slowed").hasValue(0);
  }
}
