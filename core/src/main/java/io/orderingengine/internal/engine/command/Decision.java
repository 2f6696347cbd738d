package io.orderingengine.internal.engine.command;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The decision of a command: its result and the changes to write. */
public sealed interface Decision<T> {
  /** Returns the changes to write. */
  default Changes changes() {
    return Changes.none();
  }

  /** Returns the id of the row that the command created or changed, or 0. */
  default long resultId() {
    return 0;
  }

  /**
   * Returns a copy with the given changes if this decision is {@link Accept} or {@link
   * AcceptAndRead}. Otherwise, returns this decision.
   */
  default Decision<T> withChanges(Changes changes) {
    return this;
  }

  /**
   * Returns the outcome for the caller. Call this after the changes are committed.
   *
   * @param read runs a query in the store
   */
  Outcome<T> outcome(Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock);

  /** The command was accepted, and its result is already available. */
  record Accept<T>(T value, long resultId, Changes changes) implements Decision<T> {
    @Override
    public Decision<T> withChanges(Changes others) {
      return new Accept<>(value, resultId, others);
    }

    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      return Outcome.accepted(value);
    }
  }

  /**
   * The command was accepted, and its result is read from the store after the commit. Used for
   * replays, and if the result contains a counter that concurrent commands can change.
   */
  record AcceptAndRead<T>(ReadBackCommand<T> command, long resultId, Changes changes)
      implements Decision<T> {
    @Override
    public Decision<T> withChanges(Changes others) {
      return new AcceptAndRead<>(command, resultId, others);
    }

    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      try {
        return Outcome.accepted(
            read.apply(queries -> command.read(queries, resultId, clock.get())));
      } catch (StoreException failure) {
        if (changes.isEmpty() || failure instanceof HostTransactionLostException) {
          throw failure;
        }
        throw new OutcomeUnknownException(
            "the command was applied, but its result could not be read: look it up", failure);
      }
    }
  }

  /**
   * The command was rejected.
   *
   * @param unusedKey the command's idempotency key if it was found to be unused, and otherwise null
   */
  record Reject<T>(Rejection reason, @Nullable UniqueKey<CommandKeyRow> unusedKey)
      implements Decision<T> {
    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      return Outcome.rejected(reason);
    }
  }

  /**
   * The command cannot decide yet.
   *
   * @param isOutdated true if the call must repeat its {@link CommandLookup}, and false if it must
   *     fetch its later reads
   */
  record Undecided<T>(boolean isOutdated) implements Decision<T> {
    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      throw new IllegalStateException("the command is not decided yet");
    }
  }

  /** The command was accepted without changes, because an earlier call has already applied it. */
  record Replay<T>(Decision<T> accepted) implements Decision<T> {
    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      return Outcome.replayed(accepted.outcome(read, clock).orElseThrow());
    }
  }

  /** Ends a decision that has asked {@link DecisionContext#later} for something that is missing. */
  static <T> Decision<T> needsRows() {
    return new Undecided<>(false);
  }

  /** Ends a decision whose rows have changed since the command's {@link CommandLookup}. */
  static <T> Decision<T> outdated() {
    return new Undecided<>(true);
  }

  /**
   * Returns a decision that rejects the command. Any changes that the command has collected are
   * discarded.
   */
  static <T> Decision<T> reject(Rejection reason) {
    return new Reject<>(reason, null);
  }

  /** Accepts the command with the changes that the context has collected. */
  static <T> Decision<T> accept(DecisionContext context, T value, long resultId) {
    return new Accept<>(value, resultId, context.changes());
  }

  /** Accepts the command with the context's changes. The result is read after the commit. */
  static <T> Decision<T> acceptAndRead(
      DecisionContext context, ReadBackCommand<T> command, long resultId) {
    return new AcceptAndRead<>(command, resultId, context.changes());
  }
}
