package io.orderingengine.internal.command;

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
  /** The changes to write. */
  default Changes changes() {
    return Changes.none();
  }

  /** The id of the row that the command created or changed, or 0. */
  default long resultId() {
    return 0;
  }

  /** The same decision with other changes, if it has any. */
  default Decision<T> with(Changes changes) {
    return this;
  }

  /**
   * The outcome, once the changes are committed.
   *
   * @param read runs a query in the store
   */
  Outcome<T> outcome(Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock);

  /** Accepted with a value. */
  record Accept<T>(T value, long resultId, Changes changes) implements Decision<T> {
    @Override
    public Decision<T> with(Changes others) {
      return new Accept<>(value, resultId, others);
    }

    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      return Outcome.accepted(value);
    }
  }

  /**
   * Accepted, with a value that is read after the commit: the command ran before, or its result
   * contains a counter that others change too.
   */
  record Read<T>(RepeatableCommand<T> command, long resultId, Changes changes)
      implements Decision<T> {
    @Override
    public Decision<T> with(Changes others) {
      return new Read<>(command, resultId, others);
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
   * Rejected.
   *
   * @param unusedKey the idempotency key of the command, if it has one that was not used before
   * @param changes what to remember of it, mostly none
   */
  record Reject<T>(Rejection reason, @Nullable UniqueKey<CommandKeyRow> unusedKey, Changes changes)
      implements Decision<T> {
    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      return Outcome.rejected(reason);
    }
  }

  /**
   * Not decided yet: the rows have shown that others are needed too.
   *
   * @param lookup makes the command that names them, which runs next
   */
  record More<T>(Lookup<T> lookup) implements Decision<T> {
    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      throw new IllegalStateException("the command is not decided yet");
    }
  }

  /** Accepted without changes, because an earlier command has made them. */
  record Replay<T>(Decision<T> accepted) implements Decision<T> {
    @Override
    public Outcome<T> outcome(
        Function<Function<StoreQueries, T>, T> read, Supplier<Instant> clock) {
      return Outcome.replayed(accepted.outcome(read, clock).orElseThrow());
    }
  }

  static <T> Decision<T> more(RepeatableCommand<T> command) {
    return new More<>(queries -> command);
  }

  /** Rejects the command, and discards the changes of its context. */
  static <T> Decision<T> reject(Rejection reason) {
    return new Reject<>(reason, null, Changes.none());
  }
}
