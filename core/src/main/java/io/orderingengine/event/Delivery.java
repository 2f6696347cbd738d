package io.orderingengine.event;

import io.orderingengine.support.Require;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings for event delivery: the handler, threads, timeout and retries. Immutable: each
 * configuration method returns a modified copy.
 */
public final class Delivery {
  private static final int MAX_THREADS = 1_000;
  private static final int MAX_ATTEMPTS = 1_000;
  private static final Duration LONGEST_TIMEOUT = Duration.ofHours(1);

  private final OrderingEventHandler handler;
  private final int threads;
  private final Duration timeout;
  private final int attempts;

  private Delivery(OrderingEventHandler handler, int threads, Duration timeout, int attempts) {
    this.handler = handler;
    this.threads = threads;
    this.timeout = timeout;
    this.attempts = attempts;
  }

  /** Creates default settings that deliver events to the given handler. */
  public static Delivery to(OrderingEventHandler handler) {
    return new Delivery(Require.present("handler", handler), 8, Duration.ofSeconds(10), 20);
  }

  /**
   * Sets the number of threads that call the handler, from 2 to 1,000. The default is 8. A quarter
   * of the threads (at least one thread) are reserved for retries.
   *
   * <p>A call that has timed out and ignores its interrupt no longer counts towards this number,
   * and can overlap with its own retry. If 100 first attempts hang in that way, the delivery of new
   * events pauses. If 100 retries hang, the retries pause.
   */
  public Delivery threads(int threads) {
    Require.within(2, MAX_THREADS, "threads", threads);
    return new Delivery(handler, threads, timeout, attempts);
  }

  /**
   * Sets how long the handler may take for one event, at most one hour. The default is 10 seconds.
   * On timeout, the handler's thread is interrupted and the attempt counts as failed.
   */
  public Delivery timeout(Duration timeout) {
    Require.within(Duration.ofMillis(1), LONGEST_TIMEOUT, "timeout", timeout);
    return new Delivery(handler, threads, timeout, attempts);
  }

  /**
   * Sets the number of attempts before an event becomes a dead letter. The default is 20. Retries
   * use exponential backoff, doubling from one second up to one hour, so 20 attempts take about 8
   * hours.
   *
   * <p>Once deliveries succeed again, other events that failed for the same reason are retried
   * without waiting for their next scheduled attempt. Such an extra retry does not count as an
   * attempt. If it fails, it is repeated after a minute, and that pause doubles until the next
   * attempt.
   */
  public Delivery attempts(int attempts) {
    Require.within(1, MAX_ATTEMPTS, "attempts", attempts);
    return new Delivery(handler, threads, timeout, attempts);
  }

  /** Returns the event handler. */
  public OrderingEventHandler handler() {
    return handler;
  }

  /** Returns the number of threads that call the handler. */
  public int threads() {
    return threads;
  }

  /** Returns how long the handler may take for one event. */
  public Duration timeout() {
    return timeout;
  }

  /** Returns the number of attempts before an event becomes a dead letter. */
  public int attempts() {
    return attempts;
  }

  /** Returns the settings, with only the handler's class because its fields may hold secrets. */
  @Override
  public String toString() {
    return "Delivery[handler=%s, threads=%s, timeout=%s, attempts=%s]"
        .formatted(handler.getClass().getName(), threads, timeout, attempts);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Delivery that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return Arrays.asList(handler, threads, timeout, attempts);
  }
}
