package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.internal.engine.execution.CommandContext;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.support.CallerStackTraces;
import io.orderingengine.support.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A command that is waiting for a group commit or is part of one. A commit thread can evaluate the
 * command several times, but completes it only once. Completion safely publishes the result to the
 * caller.
 */
final class QueuedCommand<T> {
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(250), Duration.ofSeconds(2));

  private final CommandCall<T> call;
  private final RowKeys keys;
  private final Deadline deadline;
  private final int rows;
  private final boolean isNewDemand;
  private final boolean isFirstTurn;
  private final Consumer<QueuedCommand<T>> onComplete;
  private @Nullable Decision<T> decision;
  private @Nullable Throwable failure;

  /** True if this command itself threw {@code failure}, false if the whole group failed. */
  private boolean isOwnFailure;

  private @Nullable StoreTimeoutException timeout;
  private volatile @Nullable Deferral deferral;
  private int soloAttempts;
  private final long queuedAt = System.nanoTime();
  private long nextAttemptAt = queuedAt;
  private volatile boolean completed;

  /** The number of running groups that have taken this command. */
  final AtomicInteger runningGroups = new AtomicInteger();

  /**
   * The turns in which another of the command's rows was locked. Only {@link LockTurns} uses it.
   */
  int missedTurns;

  /** Increases with each command that is queued. */
  long position;

  /** The row for which a command was deferred, if known, and the store's timeout. */
  record Deferral(@Nullable String lockedRow, @Nullable StoreTimeoutException cause) {}

  /**
   * Creates a queued command.
   *
   * @param onComplete called on completion; must be fast and must not throw
   */
  QueuedCommand(CommandCall<T> call, Deadline deadline, Consumer<QueuedCommand<T>> onComplete) {
    this.call = call;
    this.deadline = deadline;
    this.onComplete = onComplete;
    keys = call.keys();
    rows = call.command().estimatedRows(keys);
    isNewDemand = call.command().isNewDemand();
    isFirstTurn = call.attempts() == 0;
  }

  boolean isHopeless(StoreException failure) {
    return call.isHopeless(failure);
  }

  long queuedAt() {
    return queuedAt;
  }

  boolean hasRun() {
    return call.attempts() > 0;
  }

  boolean isNewDemand() {
    return isNewDemand;
  }

  /** Returns whether this is new demand that is queued for the first time. */
  boolean isArrival() {
    return isNewDemand && isFirstTurn && deferral == null;
  }

  RowKeys keys() {
    return keys;
  }

  Deadline deadline() {
    return deadline;
  }

  /**
   * Returns the command's estimated row count, which limits the size of a group. Returns {@code
   * Integer.MAX_VALUE} if the command must run alone, and 0 if it has timed out.
   */
  int rows() {
    if (deadline.isExpired()) {
      return 0;
    }
    return soloAttempts == 0 ? rows : Integer.MAX_VALUE;
  }

  /**
   * Evaluates the command and returns the changes to write. If the command throws an exception,
   * only this command fails.
   *
   * <p>The one exception that is rethrown is {@link StoreException}. It means that ids could not be
   * reserved, which affects the whole group.
   */
  Changes decide(CommandContext context, Rows read, Instant now) {
    decision = null;
    failure = null;
    try {
      decision = call.decide(context.decision(call, read, now));
      return decision.changes();
    } catch (StoreException noIds) {
      throw noIds;
    } catch (RuntimeException | Error thrown) {
      failure = thrown;
      isOwnFailure = true;
      return Changes.none();
    }
  }

  /** Returns whether the command must bypass the row cache. */
  boolean needsFreshRows() {
    return call.command().needsFreshRows();
  }

  boolean isUndecided() {
    return decision instanceof Decision.Undecided;
  }

  /** Records that the command must wait, while these rows are known to be locked. */
  void defer(RowKeys lockedRows, @Nullable StoreTimeoutException cause) {
    String row = TimeoutDiagnosis.lockedRow(keys, lockedRows);
    deferral = new Deferral(row, cause);
    call.recordLockWait(row, queuedAt);
  }

  @Nullable Deferral deferral() {
    return deferral;
  }

  /**
   * Schedules a retry in which the command runs alone, so that it delays few other commands. The
   * backoff is exponential and has jitter, so that two commands that timed out together do not
   * collide again.
   */
  void scheduleSoloAttempt() {
    long pause = BACKOFF.delay(++soloAttempts).toNanos();
    nextAttemptAt =
        System.nanoTime() + ThreadLocalRandom.current().nextLong(pause / 2, 3 * pause / 2);
  }

  boolean isDue() {
    return System.nanoTime() - nextAttemptAt >= 0;
  }

  /** Completes the command and notifies the caller. Any changes must already be committed. */
  void complete() {
    completed = true;
    onComplete.accept(this);
  }

  /** Completes the command with a failure, unless it is already complete. */
  void fail(Throwable cause) {
    if (!completed) {
      decision = null;
      failure = cause;
      isOwnFailure = false;
      complete();
    }
  }

  /** Fails the command like {@link #fail}, with an exception that no other command has. */
  void timeOut(StoreTimeoutException cause) {
    timeout = cause;
    fail(cause);
  }

  boolean isCompleted() {
    return completed;
  }

  /**
   * Returns the committed decision, or throws the command's failure. Adds the caller's stack frames
   * to the exception.
   */
  Decision<T> decisionForCaller() {
    if (decision == null && failure instanceof RuntimeException thrown) {
      if (thrown.equals(timeout)) {
        // An overload has thousands of timeouts per second, and merging two traces is expensive.
        throw (RuntimeException) thrown.fillInStackTrace();
      }
      throw isOwnFailure
          ? CallerStackTraces.forSingleCaller(thrown)
          : CallerStackTraces.forGroupMember(thrown);
    }
    return decision();
  }

  /** Returns the committed decision, or throws the failure. */
  Decision<T> decision() {
    if (decision != null) {
      return decision;
    }
    if (failure instanceof RuntimeException thrown) {
      throw thrown;
    }
    if (isOwnFailure && failure instanceof Error thrown) {
      throw thrown;
    }
    throw new OutcomeUnknownException("the engine failed while it ran the command", failure);
  }
}
