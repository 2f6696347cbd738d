package io.orderingengine.spring.joining;

import io.orderingengine.spring.joining.Setup.Manager;

/** How an application makes the engine join its transactions. */
enum Joining {
  STARTER,
  /** {@code SpringTransactions.of}, or {@code joiningJta} for a JTA manager. */
  TYPED,
  /**
   * {@code tracking(CURRENT::get)}, with a transaction that the application ends on the connection.
   */
  MANUAL;

  /**
   * Returns false for manual transactions with JTA, which ends a connection's transaction itself.
   */
  boolean suits(Setup setup) {
    return setup.manager() != Manager.JTA || this != MANUAL;
  }
}
