package io.orderingengine.bulk;

/**
 * A command that a bulk job will run. Only {@link BulkCommands} creates it. Immutable.
 *
 * @param <T> the type of the accepted command's value
 */
public interface BulkCommand<T> {}
