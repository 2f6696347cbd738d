package io.orderingengine.internal.engine.execution;

import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Outcome;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A strategy for running commands and queries. Thread-safe. */
public interface ExecutionStrategy {
  /** Runs a command, and returns after its commit. */
  <T> Outcome<T> run(CommandCall<T> call, Deadline deadline);

  /**
   * Runs a command without blocking the caller. The stage completes on the application's executor.
   */
  <T> CompletionStage<Outcome<T>> submit(CommandCall<T> call, Deadline deadline);

  /** Runs a query, and retries it until the deadline if the connection to the store is lost. */
  <R> R read(Function<StoreQueries, R> query, Deadline deadline);

  /** Runs a query for a command, with that command's priority and deadline. */
  <R> R lookUp(Function<StoreQueries, R> query, Deadline deadline);

  /**
   * Runs a lookup that must also see rows committed after the snapshot of the application's
   * transaction was taken.
   */
  default <R> R readLatest(Function<StoreQueries, R> query, Deadline deadline) {
    return lookUp(query, deadline);
  }

  /** Rejects new and queued commands. */
  void close();
}
