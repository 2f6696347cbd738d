package io.orderingengine.soak;

/**
 * The result of a soak run.
 *
 * @param isRight whether all checked guarantees held
 * @param figures a one-line summary with the run's counts
 */
record Finding(boolean isRight, String figures) {}
