package io.orderingengine.internal.execution;

import io.orderingengine.internal.command.Command;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Outcome;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Runs commands and reads. Thread-safe. */
public interface Execution {
  /** Runs a command, and returns after its commit. */
  <T> Outcome<T> run(Command<T> command, Deadline deadline);

  /**
   * Runs a command without blocking the caller. The stage completes on the application's executor.
   */
  <T> CompletionStage<Outcome<T>> submit(Command<T> command, Deadline deadline);

  /** Runs a read, and retries it until the deadline if the connection to the store is lost. */
  <R> R read(Function<StoreQueries, R> query, Deadline deadline);

  /** Runs a read that must also see rows that are newer than the caller's snapshot. */
  default <R> R readLatest(Function<StoreQueries, R> query, Deadline deadline) {
    return read(query, deadline);
  }

  /** Rejects new commands and queued ones. */
  void close();
}
