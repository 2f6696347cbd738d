package io.orderingengine.benchmarks.checkout;

import java.time.Duration;
import java.util.List;

/**
 * The settings of a {@link CheckoutBenchmark} fork that are read from system properties.
 *
 * @param warmUpTurns the limit of the {@link WarmUp} that precedes JMH's iterations, or 0 for none
 * @param holdTime how long a joined transaction stays open between the checkout and the commit
 * @param dropsForeignKeys whether to drop the foreign keys, which works only on PostgreSQL
 */
public record ForkSettings(int warmUpTurns, Duration holdTime, boolean dropsForeignKeys) {
  static ForkSettings read() {
    return new ForkSettings(
        Integer.getInteger("warmUpTurns", 0),
        Duration.ofMillis(Long.getLong("holdMillis", 0)),
        Boolean.getBoolean("dropForeignKeys"));
  }

  /** Returns the JVM options that pass these settings to a fork. */
  public List<String> jvmOptions() {
    return List.of(
        "-DwarmUpTurns=" + warmUpTurns,
        "-DholdMillis=" + holdTime.toMillis(),
        "-DdropForeignKeys=" + dropsForeignKeys);
  }
}
