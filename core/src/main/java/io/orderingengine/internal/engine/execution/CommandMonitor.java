package io.orderingengine.internal.engine.execution;

import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures a call from its start to its result, including the lookups before its command, and
 * reports it to the listeners and to Flight Recorder. Used by one thread at a time.
 */
public final class CommandMonitor {
  private final String kind;
  private final CompositeListener listeners;
  private final CommandJfrEvent event = new CommandJfrEvent();
  private final long startNanos = System.nanoTime();
  private final @Nullable OrderId namedOrder;

  /** The call's first command, or null until the lookup has succeeded. */
  private @Nullable CommandCall<?> call;

  /**
   * Starts the measurement.
   *
   * @param namedOrder the order to report if the lookup fails, or null
   */
  public CommandMonitor(String kind, @Nullable OrderId namedOrder, CompositeListener listeners) {
    this.kind = kind;
    this.namedOrder = namedOrder;
    this.listeners = listeners;
    event.begin();
  }

  /** Sets the command whose attempts are reported, unless the call has already run one. */
  public void watch(CommandCall<?> command) {
    if (call == null) {
      call = command;
    }
  }

  /** Reports the call's outcome or its failure. */
  public void end(@Nullable Outcome<?> outcome, @Nullable Throwable failure) {
    long now = System.nanoTime();
    long waitedUntil = call == null || call.attempts() == 0 ? now : call.firstAttemptNanos();
    var ended =
        new EndedCommand(
            kind,
            outcome == null ? null : outcome.rejection().orElse(null),
            failure,
            Duration.ofNanos(now - startNanos),
            Duration.ofNanos(waitedUntil - startNanos),
            call == null ? 0 : call.attempts(),
            failure == null
                ? null
                : firstId(Table.USERS, Table.BALANCES).map(UserId::of).orElse(null),
            failure == null ? null : firstId(Table.ORDERS).map(OrderId::of).orElse(namedOrder));
    record(ended);
    CommandCall.LockWait wait = call == null ? null : call.lockWait();
    if (wait == null) {
      listeners.commandEnded(ended);
    } else {
      listeners.commandEndedAfterLock(
          ended, wait.lock(), Duration.ofNanos(now - wait.sinceNanos()));
    }
  }

  /**
   * Returns the id of the first row that the command reads from any of the given tables. The
   * balances table can supply a user id, because a balance has the same id as its user.
   */
  private Optional<Long> firstId(Table<?>... tables) {
    if (call == null) {
      return Optional.empty();
    }
    return Stream.of(tables)
        .map(call.command().keys()::ids)
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .map(ids -> ids.get(0));
  }

  private void record(EndedCommand ended) {
    event.end();
    if (event.shouldCommit()) {
      event.kind = ended.kind();
      event.result = ended.result();
      event.waited = ended.waited().toNanos();
      event.attempts = ended.attempts();
      event.commit();
    }
  }
}
