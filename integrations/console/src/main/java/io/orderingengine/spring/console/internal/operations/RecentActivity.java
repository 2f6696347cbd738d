package io.orderingengine.spring.console.internal.operations;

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

/** Collects statistics on this process's commands during the last ten minutes. Thread-safe. */
public final class RecentActivity implements EngineListener {
  /** The time between two data points of the charts. */
  public static final Duration INTERVAL = Duration.ofSeconds(10);

  public static final int INTERVALS = 60;

  private static final int INTERVALS_PER_MINUTE = (int) Duration.ofMinutes(1).dividedBy(INTERVAL);

  private final LongSupplier nanoTime;
  private final long start;

  /**
   * A ring buffer with the counters of each interval. It holds one minute more than the charts
   * show, because each data point aggregates the preceding minute. The current, unfinished interval
   * also needs a slot.
   */
  private final AtomicReferenceArray<@Nullable Interval> intervals =
      new AtomicReferenceArray<>(INTERVALS + INTERVALS_PER_MINUTE);

  public RecentActivity(LongSupplier nanoTime) {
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
    private final Map<String, RejectionCounter> rejected = new ConcurrentHashMap<>();

    private Interval(long number) {
      this.number = number;
    }

    long rejected() {
      return rejected.values().stream().mapToLong(RejectionCounter::count).sum();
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
      interval
          .rejected
          .computeIfAbsent(command.result(), any -> new RejectionCounter())
          .add(command);
      return;
    }
    switch (command.kind()) {
      case "order" -> {
        interval.orders.increment();
        interval.orderNanos.add(command.time().toNanos());
      }
      case "pay", "record payment event" -> interval.payments.increment();
      default -> {}
    }
  }

  @Override
  public void groupEnded(int commands) {
    Interval interval = interval(now());
    interval.groups.increment();
    interval.grouped.add(commands);
  }

  /**
   * Returns one data point per completed interval, oldest first. Each data point covers a trailing
   * window of one minute.
   */
  public List<MinuteStatistics> minutes() {
    long now = now();
    return LongStream.rangeClosed(Math.max(0, now - INTERVALS) + 1, now)
        .mapToObj(end -> new MinuteStatistics(ended(end - INTERVALS_PER_MINUTE, end)))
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
   * A summary of the commands that were rejected or failed for the same reason.
   *
   * @param reason the rejection code, or the name of the exception
   * @param samples the last few such commands of each interval, newest first
   */
  public record RejectionSummary(String reason, long count, List<EndedCommand> samples) {
    private RejectionSummary plus(RejectionSummary older) {
      List<EndedCommand> all = new ArrayList<>(samples);
      all.addAll(older.samples);
      return new RejectionSummary(reason, count + older.count, all);
    }
  }

  /** Returns the rejected and failed commands grouped by reason, most frequent reason first. */
  public List<RejectionSummary> rejections() {
    long now = now();
    Map<String, RejectionSummary> all = new HashMap<>();
    for (long number = now - 1; number >= Math.max(0, now - INTERVALS); number--) {
      ended(number)
          .rejected
          .forEach(
              (reason, commands) ->
                  all.merge(
                      reason,
                      new RejectionSummary(reason, commands.count(), commands.samples()),
                      RejectionSummary::plus));
    }
    return all.values().stream()
        .sorted(Comparator.comparingLong(RejectionSummary::count).reversed())
        .toList();
  }
}
