package io.orderingengine.internal.engine.command;

/** The source of new ids. */
public interface IdGenerator {
  /** Returns an id that no other row has. Throws if no ids can be reserved in the store. */
  long next();

  /**
   * Returns whether this generator is known to have issued the id. Its next ids are then higher.
   */
  boolean hasIssued(long id);

  /**
   * Returns a row's idempotency key for external systems. The key has 36 characters and is unique
   * across shops.
   */
  String key(long id);
}
