package io.orderingengine.spring.console.internal.page;

import io.orderingengine.spring.console.BackgroundRead;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many database reads the console's pages run at once, and how long a page waits for a
 * read. If a read fails, the page shows an error message in place of the content.
 */
public final class PageReadLimiter {
  /** The default read timeout, chosen so that a page responds within 2 seconds. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMillis(1_700);

  /** The read timeout for pages that scan a table. */
  public static final Duration SCAN_TIMEOUT = Duration.ofSeconds(20);

  /** The most rows that a page scans. */
  public static final int MAX_SCANNED = 50_000;

  public static final int MAX_CONCURRENT_READS = 4;

  private final LongSupplier nanoTime;

  /** The start times of the running reads, oldest first. */
  private final List<Long> running = new ArrayList<>();

  public PageReadLimiter() {
    this(System::nanoTime);
  }

  public PageReadLimiter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns the content, or an error message if the read fails or times out. */
  public Html read(Supplier<Html> read, PageContext context) {
    return read(read, DEFAULT_TIMEOUT, context);
  }

  public Html read(Supplier<Html> read, Duration timeout, PageContext context) {
    return read(read, UnaryOperator.identity(), timeout, context);
  }

  /**
   * Returns the content, or a fallback if the read fails or times out.
   *
   * @param fallback builds the fallback from the error message
   */
  public <T> T read(
      Supplier<T> read, Function<Html, T> fallback, Duration timeout, PageContext context) {
    Long startNanos = tryAcquire();
    if (startNanos == null) {
      return fallback.apply(
          oldestReadAge().compareTo(DEFAULT_TIMEOUT) < 0
              ? Html.note("problem", context.translate(Message.TOO_MANY))
              : tooSlow(context));
    }
    try {
      return new BackgroundRead<>("ordering-engine-console", () -> readAndRelease(read, startNanos))
          .get(timeout);
    } catch (CompletionException failure) {
      return fallback.apply(
          failure.getCause() instanceof TimeoutException
              ? tooSlow(context)
              : Html.note(
                  "problem",
                  context.describe(Objects.requireNonNullElse(failure.getCause(), failure))));
    }
  }

  /** Registers a read and returns its start time, or null if too many reads are running. */
  private synchronized @Nullable Long tryAcquire() {
    if (running.size() == MAX_CONCURRENT_READS) {
      return null;
    }
    Long now = nanoTime.getAsLong();
    running.add(now);
    return now;
  }

  /**
   * Runs the read and then frees its slot. A read therefore counts against the limit until it ends,
   * even if its caller has timed out.
   */
  private <T> T readAndRelease(Supplier<T> read, Long startNanos) {
    try {
      return read.get();
    } finally {
      release(startNanos);
    }
  }

  private synchronized void release(Long startNanos) {
    running.remove(startNanos);
  }

  /** Returns how long the oldest read has been running. */
  private synchronized Duration oldestReadAge() {
    return running.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(nanoTime.getAsLong() - running.get(0));
  }

  private Html tooSlow(PageContext context) {
    long millis = Math.max(oldestReadAge().toMillis(), DEFAULT_TIMEOUT.toMillis());
    return Html.note("problem", context.translate(Message.TOO_SLOW, Math.round(millis / 1_000.0)));
  }
}
