package io.orderingengine.jdbi.rows;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A place where reads wait: for a connection, or for a search's turn. Thread-safe. */
public interface ReadQueue {
  /**
   * Waits in this queue, and then runs a request on the calling thread.
   *
   * @param waited how long the caller has already waited for another caller's request
   */
  <R extends @Nullable Object> R inTurn(Duration waited, Supplier<R> request);

  /** Returns how long the calling thread may wait for another caller's request. */
  Duration followerTimeout();

  /**
   * Counts a caller until she calls {@link #leave}. Returns whether the pool is crowded: it has
   * more than two readers for each connection, so that each would wait for at least one other
   * request.
   */
  default boolean enter() {
    return false;
  }

  default void leave() {}
}
