package io.orderingengine.spring.console;

import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** What the engine of this process did in the last ten minutes. Thread-safe. */
final class RecentActivity implements EngineListener {
  /** The length of an interval. */
  static final Duration INTERVAL = Duration.ofSeconds(10);

  static final int INTERVALS = 60;

  private static final int OF_A_MINUTE = (int) Duration.ofMinutes(1).dividedBy(INTERVAL);

  private final LongSupplier nanoTime;
  private final long start;

  /** A ring buffer, with extra room for the oldest minute and for the current interval. */
  private final AtomicReferenceArray<@Nullable Interval> intervals =
      new AtomicReferenceArray<>(INTERVALS + OF_A_MINUTE);

  RecentActivity(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    start = nanoTime.getAsLong();
  }

  /** The counters of one ten-second interval. */
  static final class Interval {
    private final long number;
    final LongAdder orders = new LongAdder();
    final LongAdder orderNanos = new LongAdder();
    final LongAdder payments = new LongAdder();
    final LongAdder waitedNanos = new LongAdder();
    final LongAdder groups = new LongAdder();
    final LongAdder grouped = new LongAdder();
    private final Map<String, RefusedCommands> refused = new ConcurrentHashMap<>();

    private Interval(long number) {
      this.number = number;
    }

    long refused() {
      return refused.values().stream().mapToLong(RefusedCommands::times).sum();
    }
  }

  private long now() {
    return (nanoTime.getAsLong() - start) / INTERVAL.toNanos();
  }

  private Interval interval(long number) {
    int index = (int) (number % intervals.length());
    Interval interval = intervals.get(index);
    while (interval == null || interval.number < number) {
      intervals.compareAndSet(index, interval, new Interval(number));
      interval = intervals.get(index);
    }
    return interval;
  }

  @Override
  public void commandEnded(EndedCommand command) {
    Interval interval = interval(now());
    interval.waitedNanos.add(command.waited().toNanos());
    if (command.rejection() != null || command.failure() != null) {
      interval.refused.computeIfAbsent(command.result(), any -> new RefusedCommands()).add(command);
      return;
    }
    switch (command.kind()) {
      case "order" -> {
        interval.orders.increment();
        interval.orderNanos.add(command.time().toNanos());
      }
      case "pay", "confirm", "report payment", "record payment event" ->
          interval.payments.increment();
      default -> {}
    }
  }

  @Override
  public void groupEnded(int commands) {
    Interval interval = interval(now());
    interval.groups.increment();
    interval.grouped.add(commands);
  }

  /** Returns, for each completed interval, the minute that ends with it, oldest first. */
  List<RecentMinute> minutes() {
    long now = now();
    return LongStream.rangeClosed(Math.max(0, now - INTERVALS) + 1, now)
        .mapToObj(end -> new RecentMinute(ended(end - OF_A_MINUTE, end)))
        .toList();
  }

  private List<Interval> ended(long from, long to) {
    return LongStream.range(Math.max(0, from), to).mapToObj(this::ended).toList();
  }

  private Interval ended(long number) {
    Interval interval = intervals.get((int) (number % intervals.length()));
    return interval == null || interval.number != number ? new Interval(number) : interval;
  }

  /**
   * Commands that were refused for the same reason.
   *
   * @param reason the code of the rejection, or the name of the exception
   * @param samples the last commands of each interval, the newest first
   */
  record Refusal(String reason, long times, List<EndedCommand> samples) {
    private Refusal plus(Refusal older) {
      List<EndedCommand> all = new ArrayList<>(samples);
      all.addAll(older.samples);
      return new Refusal(reason, times + older.times, all);
    }
  }

  /** Why commands were refused, the most frequent reason first. */
  List<Refusal> refusals() {
    long now = now();
    Map<String, Refusal> all = new HashMap<>();
    for (long number = now - 1; number >= Math.max(0, now - INTERVALS); number--) {
      ended(number)
          .refused
          .forEach(
              (reason, commands) ->
                  all.merge(
                      reason,
                      new Refusal(reason, commands.times(), commands.last()),
                      Refusal::plus));
    }
    return all.values().stream()
        .sorted(Comparator.comparingLong(Refusal::times).reversed())
        .toList();
  }
}
