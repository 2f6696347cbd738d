package io.orderingengine.internal.execution;

import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.CommandLookup;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.internal.rows.LaterReads;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import java.util.List;

/**
 * One call of a command, across all its decisions. An execution reads the {@link #keys}, and calls
 * {@link #decide}. While the result is {@link Decision.Undecided}, it calls {@link #fetch} and
 * starts again. Used by one thread at a time.
 */
public final class CommandCall<T> {
  private final CommandLookup<T> lookup;
  private Command<T> command;
  private LaterReads later = new LaterReads();
  private boolean needsRows;
  private int attempts;
  private long firstAttemptNanos;

  /** Creates the call of a command that never becomes outdated. */
  public CommandCall(Command<T> command) {
    this(command, queries -> command);
  }

  /** Creates the call of a command, which {@code lookup} replaces whenever it is outdated. */
  public CommandCall(Command<T> command, CommandLookup<T> lookup) {
    this.command = command;
    this.lookup = lookup;
  }

  public Command<T> command() {
    return command;
  }

  public LaterReads later() {
    return later;
  }

  public RowKeys keys() {
    return later.nextRead(command.keys());
  }

  /** Lets the command decide. The context must have this call's {@link #later} reads. */
  public Decision<T> decide(DecisionContext context) {
    if (!needsRows && attempts++ == 0) {
      firstAttemptNanos = System.nanoTime();
    }
    later.beginDecision();
    Decision<T> decision = command.decide(context);
    needsRows = decision instanceof Decision.Undecided<T> undecided && !undecided.isOutdated();
    return decision;
  }

  /**
   * Fetches what the last decision has asked for, or else repeats the lookup.
   *
   * @return the results of the decision's queries, for a cache
   */
  public List<Object> fetch(StoreQueries queries) {
    if (needsRows) {
      return later.fetch(queries);
    }
    command = lookup.command(queries);
    later = new LaterReads();
    return List.of();
  }

  /** Returns the number of decisions. One that continues after a later read counts once. */
  public int attempts() {
    return attempts;
  }

  /** Returns the {@link System#nanoTime} at which the first attempt began. */
  public long firstAttemptNanos() {
    return firstAttemptNanos;
  }
}
