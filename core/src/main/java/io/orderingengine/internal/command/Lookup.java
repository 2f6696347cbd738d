package io.orderingengine.internal.command;

import io.orderingengine.spi.StoreQueries;

/**
 * A command that cannot name its rows yet, such as the options of an order. A call can begin with
 * one, and a command can hand over to one with {@link Decision.More}. It runs outside of groups, so
 * its queries delay nobody else.
 */
@FunctionalInterface
public interface Lookup<T> {
  /** Finds out which rows are needed, and returns the command that names them. */
  Command<T> command(StoreQueries queries);
}
