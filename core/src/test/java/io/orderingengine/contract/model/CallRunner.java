package io.orderingengine.contract.model;

import java.util.List;

/** A strategy for executing calls on the engine, either one at a time or in groups. */
interface CallRunner {
  /**
   * Returns the longest prefix of {@code calls} that can run as one batch, with at least one call.
   */
  List<Call> nextBatch(List<Call> calls);

  /** Executes a batch of calls, and returns the results in the same order. */
  List<String> run(List<Call> calls);
}
