package io.orderingengine.soak;

/**
 * The result of a soak run.
 *
 * @param passed whether all checked guarantees held
 * @param summary a one-line summary with the run's counts
 */
record SoakResult(boolean passed, String summary) {}
