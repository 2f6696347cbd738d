package io.orderingengine.spring;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;

/** Records Micrometer metrics for commands and group commits. Thread-safe. */
final class CommandMetrics implements EngineListener {
  private static final String COMMAND = "command";

  private final MeterProvider<Timer> commands;
  private final MeterProvider<Timer> waits;
  private final MeterProvider<Counter> retries;
  private final Counter refusals;
  private final DistributionSummary groups;

  CommandMetrics(MeterRegistry registry) {
    commands =
        Timer.builder("ordering.engine.commands")
            .description("Time from the call of a command to its result")
            .withRegistry(registry);
    waits =
        Timer.builder("ordering.engine.wait")
            .description("Time from the call of a command to its first attempt")
            .withRegistry(registry);
    retries =
        Counter.builder("ordering.engine.retries")
            .description("Retries of commands after conflicts with concurrent commands")
            .withRegistry(registry);
    refusals =
        Counter.builder("ordering.engine.refusals")
            .description("Commands that were refused because the shop was overloaded")
            .register(registry);
    groups =
        DistributionSummary.builder("ordering.engine.groups")
            .description("Commands per group commit")
            .baseUnit("commands")
            .register(registry);
  }

  @Override
  public void commandEnded(EndedCommand command) {
    commands
        .withTags(COMMAND, command.kind(), "outcome", outcome(command), "code", command.result())
        .record(command.time());
    waits.withTag(COMMAND, command.kind()).record(command.waited());
    if (command.failure() instanceof ShopOverloadedException) {
      refusals.increment();
    }
    if (command.attempts() > 1) {
      retries.withTag(COMMAND, command.kind()).increment(command.attempts() - 1.0);
    }
  }

  private static String outcome(EndedCommand command) {
    if (command.failure() != null) {
      return "failed";
    }
    return command.rejection() == null ? "accepted" : "rejected";
  }

  @Override
  public void groupEnded(int size) {
    groups.record(size);
  }
}
