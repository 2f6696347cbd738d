package io.orderingengine.internal.execution;

import io.orderingengine.check.ExponentialBackoff;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.RowKeys;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A command that waits for its group, or runs in it. The group's thread may decide it several
 * times, but completes it once; that publishes the result to the caller.
 */
final class QueuedCommand<T> {
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(250), Duration.ofSeconds(2));

  private final Command<T> command;
  private final RowKeys keys;
  private final Deadline deadline;
  private final int rows;
  private final Consumer<QueuedCommand<T>> told;
  private @Nullable Decision<T> decision;
  private @Nullable Throwable failure;

  /** Whether its own decision has failed, not its group. */
  private boolean isItsOwn;

  private @Nullable StoreTimeoutException delay;
  private int triesAlone;
  private long nextTry = System.nanoTime();
  private volatile boolean answered;

  /**
   * Creates a queued command.
   *
   * @param told called when the result is there; it must be fast and must not throw
   */
  QueuedCommand(Command<T> command, Deadline deadline, Consumer<QueuedCommand<T>> told) {
    this.command = command;
    this.deadline = deadline;
    this.told = told;
    keys = command.keys();
    rows = command.estimatedRows(keys);
  }

  RowKeys keys() {
    return keys;
  }

  Deadline deadline() {
    return deadline;
  }

  /**
   * The number of rows that it reads and may write, or more than fit into a group if it must run
   * alone.
   */
  int rows() {
    return triesAlone == 0 ? rows : Integer.MAX_VALUE;
  }

  /**
   * Decides the command. An exception fails this command and no other, except when the store cannot
   * reserve ids: that is up to the group, like any other failure of the store.
   *
   * @return the changes to write
   */
  Changes decide(DecisionContext context) {
    decision = null;
    failure = null;
    try {
      decision = command.decide(context);
      return decision.changes();
    } catch (StoreException noIds) {
      throw noIds;
    } catch (RuntimeException | Error thrown) {
      failure = thrown;
      isItsOwn = true;
      return Changes.none();
    }
  }

  /** Whether it must not be decided on remembered rows. */
  boolean needsFreshRows() {
    return command.needsFreshRows();
  }

  /** Whether it needs other rows, and so has to run again as another command. */
  boolean needsMore() {
    return decision instanceof Decision.NeedsRows;
  }

  /** Remembers why it could not be committed yet. */
  void delay(@Nullable StoreTimeoutException reason) {
    delay = reason;
  }

  /**
   * Makes it run alone from now on, after growing pauses, so that it delays few others. They are
   * random, so that two commands that have timed out together do not meet again.
   */
  void tryAlone() {
    long pause = BACKOFF.delay(++triesAlone).toNanos();
    nextTry = System.nanoTime() + ThreadLocalRandom.current().nextLong(pause / 2, 3 * pause / 2);
  }

  boolean isToBeTried() {
    return System.nanoTime() - nextTry >= 0;
  }

  /** The exception if it times out before it runs. */
  StoreTimeoutException late() {
    return deadline.exception(delay);
  }

  /** Completes it with its decision, which is committed. */
  void answer() {
    answered = true;
    told.accept(this);
  }

  /** Completes it with a failure, unless it is already complete. */
  void fail(Throwable cause) {
    if (!answered) {
      decision = null;
      failure = cause;
      isItsOwn = false;
      answer();
    }
  }

  boolean isAnswered() {
    return answered;
  }

  /** Returns the committed decision, or throws the failure with this thread in its stack trace. */
  Decision<T> decisionForCaller() {
    if (decision == null && failure instanceof RuntimeException thrown) {
      throw isItsOwn ? CallerTraces.ofOwn(thrown) : CallerTraces.ofShared(thrown);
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
    if (isItsOwn && failure instanceof Error thrown) {
      throw thrown;
    }
    throw new OutcomeUnknownException("the engine failed while it ran the command", failure);
  }
}
