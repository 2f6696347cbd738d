package io.orderingengine.spring.console;

import io.orderingengine.monitoring.EndedCommand;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the commands that were rejected or failed for one reason, and keeps the last few as samples. Thread-safe.
 */
final class RefusedCommands {
  static final int KEPT = 16;

  private final AtomicLong times = new AtomicLong();
  private final AtomicReferenceArray<@Nullable EndedCommand> last =
      new AtomicReferenceArray<>(KEPT);

  void add(EndedCommand command) {
    last.set((int) (times.getAndIncrement() % KEPT), command);
  }

  long times() {
    return times.get();
  }

  /** Returns the last few commands, newest first. */
  List<EndedCommand> last() {
    long end = times.get();
    return LongStream.rangeClosed(1, Math.min(end, KEPT))
        .boxed()
        .flatMap(back -> Stream.ofNullable(last.get((int) ((end - back) % KEPT))))
        .toList();
  }
}
