package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.StoreQueries;
import java.util.List;

/**
 * A {@link CommandLookup} for many commands, whose queries serve all of them.
 *
 * @param <A> the arguments of one command
 */
@FunctionalInterface
public interface BatchLookup<A, T> {
  /**
   * Runs the queries, and returns the commands of the arguments, in their sequence. It may end
   * after any command, if the next one cannot join the batch.
   */
  List<Command<T>> commands(List<A> arguments, StoreQueries queries);

  /** Returns whether the queries must see past the snapshot of the application's transaction. */
  default boolean needsLatestRows() {
    return false;
  }

  /** Returns the lookup of a single command. */
  default CommandLookup<T> of(A arguments) {
    return queries -> commands(List.of(arguments), queries).get(0);
  }
}
