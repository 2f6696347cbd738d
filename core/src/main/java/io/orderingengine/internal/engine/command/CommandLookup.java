package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.StoreQueries;

/**
 * Queries the store to create a command whose row keys are not known in advance, such as the
 * options of an order. The lookup is repeated if its command is {@linkplain Decision#outdated
 * outdated}. Lookups run outside group commits, so their queries do not delay other commands.
 */
@FunctionalInterface
public interface CommandLookup<T> {
  /** Runs the queries and returns the command to execute. */
  Command<T> command(StoreQueries queries);
}
