package io.orderingengine.support;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Counts the consecutive failed rounds of a background loop. Thread-safe. */
public final class FailureStreak {
  private int rounds;
  private @Nullable Throwable last;
  private long lastNanos;

  /** Counts a failed round. Allocates nothing, because the heap may be full. */
  public synchronized void add(Throwable failure) {
    rounds++;
    last = failure;
    lastNanos = System.nanoTime();
  }

  public synchronized void end() {
    rounds = 0;
    last = null;
  }

  /** Ends the streak if its last failure is at least this old. */
  public synchronized void endAfter(Duration age) {
    if (System.nanoTime() - lastNanos >= age.toNanos()) {
      end();
    }
  }

  /** Converts the number of rounds and the last failure. Returns empty without a streak. */
  public synchronized <T> Optional<T> map(BiFunction<Integer, Throwable, T> view) {
    return Optional.ofNullable(last).map(failure -> view.apply(rounds, failure));
  }
}
