package io.orderingengine.spring.console.internal.operations;

import io.orderingengine.monitoring.EndedCommand;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the commands that were rejected or failed for one reason, and keeps the last few as
 * samples. Thread-safe.
 */
public final class RejectionCounter {
  public static final int MAX_SAMPLES = 16;

  private final AtomicLong count = new AtomicLong();
  private final AtomicReferenceArray<@Nullable EndedCommand> samples =
      new AtomicReferenceArray<>(MAX_SAMPLES);

  void add(EndedCommand command) {
    samples.set((int) (count.getAndIncrement() % MAX_SAMPLES), command);
  }

  long count() {
    return count.get();
  }

  /** Returns the last few commands, newest first. */
  List<EndedCommand> samples() {
    long end = count.get();
    return LongStream.rangeClosed(1, Math.min(end, MAX_SAMPLES))
        .boxed()
        .flatMap(back -> Stream.ofNullable(samples.get((int) ((end - back) % MAX_SAMPLES))))
        .toList();
  }
}
