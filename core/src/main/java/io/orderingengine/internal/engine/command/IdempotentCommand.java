package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.Rows;

/** A command that accepts an idempotency key; see {@link KeyedCommand}. */
public interface IdempotentCommand<T> extends ReadBackCommand<T> {
  /** Returns the scope in which idempotency keys are unique: the user's id, or 0 for the shop. */
  default long scope() {
    return 0;
  }

  /**
   * Adds to {@code fingerprint} the arguments that must be equal in every call with the same
   * idempotency key. The fingerprint's digest is stored, so the encoding of existing arguments must
   * not change.
   */
  void describe(Fingerprint fingerprint);

  /**
   * Returns whether the result of a call with the same key and fingerprint also answers this call.
   */
  default boolean isAnsweredBy(long resultId, Rows rows) {
    return true;
  }
}
