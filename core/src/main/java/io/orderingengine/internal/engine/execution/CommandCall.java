package io.orderingengine.internal.engine.execution;

import io.orderingengine.exception.StoreException;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.LaterReads;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One call of a command, across all its decisions. An execution reads the {@link #keys}, and calls
 * {@link #decide}. While the result is {@link Decision.Undecided}, it calls {@link #fetch} and
 * starts again. Used by one thread at a time.
 */
public final class CommandCall<T> {
  /** Enough for a conflict with a concurrent command to end in most cases. */
  private static final int ATTEMPTS_DESPITE_LASTING_CONFLICT = 4;

  private final CommandLookup<T> lookup;
  private Set<String> lastingConflicts = Set.of();
  private Command<T> command;
  private LaterReads later = new LaterReads();
  private boolean needsRows;
  private int attempts;
  private long firstAttemptNanos;
  private long lastAttemptNanos;
  private volatile @Nullable LockWait lockWait;

  /** A lock that has deferred the command, and the {@link System#nanoTime} since when. */
  record LockWait(String lock, long sinceNanos) {}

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

  /** Names the messages of conflicts that have outlasted all the retries of earlier calls. */
  public void giveUpEarlyOn(Set<String> conflicts) {
    lastingConflicts = conflicts;
  }

  /** Returns whether further attempts would most likely end with this failure again. */
  public boolean isHopeless(StoreException failure) {
    return attempts >= ATTEMPTS_DESPITE_LASTING_CONFLICT
        && lastingConflicts.contains(String.valueOf(failure.getMessage()));
  }

  public LaterReads later() {
    return later;
  }

  public RowKeys keys() {
    return later.nextRead(command.keys());
  }

  /** Lets the command decide. The context must have this call's {@link #later} reads. */
  public Decision<T> decide(DecisionContext context) {
    if (!needsRows) {
      lastAttemptNanos = System.nanoTime();
      firstAttemptNanos = attempts++ == 0 ? lastAttemptNanos : firstAttemptNanos;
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

  /**
   * Records that a lock has deferred the command. Keeps the start of the first wait.
   *
   * @param row the locked row, or null if it is unknown
   * @param queuedAt the start of the wait if the lock has prevented the first attempt
   */
  public void recordLockWait(@Nullable String row, long queuedAt) {
    LockWait earlier =
        Objects.requireNonNullElse(
            lockWait,
            new LockWait("an unknown row or table", attempts == 0 ? queuedAt : lastAttemptNanos));
    lockWait = row == null ? earlier : new LockWait(row, earlier.sinceNanos());
  }

  @Nullable LockWait lockWait() {
    return lockWait;
  }
}
