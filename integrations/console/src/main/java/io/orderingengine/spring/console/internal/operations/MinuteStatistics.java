package io.orderingengine.spring.console.internal.operations;

import io.orderingengine.spring.console.internal.operations.RecentActivity.Interval;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/**
 * The command statistics of one minute.
 *
 * @param intervals the minute's ten-second intervals; fewer than six if the process started less
 *     than a minute ago
 */
public record MinuteStatistics(List<Interval> intervals) {
  private long sum(Function<Interval, LongAdder> count) {
    return intervals.stream().map(count).mapToLong(LongAdder::sum).sum();
  }

  private double mean(Function<Interval, LongAdder> sum, Function<Interval, LongAdder> count) {
    long counted = sum(count);
    return counted == 0 ? 0 : (double) sum(sum) / counted;
  }

  public double orders() {
    return sum(interval -> interval.orders);
  }

  double payments() {
    return sum(interval -> interval.payments);
  }

  double rejected() {
    return intervals.stream().mapToLong(Interval::rejected).sum();
  }

  /**
   * Returns the average number of waiting commands, calculated as their total waiting time divided
   * by the elapsed time.
   */
  double waiting() {
    return (double) sum(interval -> interval.waitedNanos)
        / RecentActivity.INTERVAL.multipliedBy(intervals.size()).toNanos();
  }

  double meanOrderMillis() {
    return mean(interval -> interval.orderNanos, interval -> interval.orders)
        / Duration.ofMillis(1).toNanos();
  }

  double groupSize() {
    return mean(interval -> interval.grouped, interval -> interval.groups);
  }
}
