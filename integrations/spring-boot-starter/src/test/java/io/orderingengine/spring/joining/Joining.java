package io.orderingengine.spring.joining;

import io.orderingengine.spring.joining.Setup.Manager;

/** How an application makes the engine join its transactions. */
enum Joining {
  STARTER,
  /** {@code SpringTransactions.of}, or {@code joiningJta} for a JTA manager. */
  TYPED,
  /** {@code () -> DataSourceUtils.getConnection(dataSource)}, which earlier versions documented. */
  UTILS,
  /** As {@link #UTILS} while Spring reports a transaction, and otherwise null. */
  UTILS_IN_TRANSACTIONS,
  BOUND_RESOURCE,
  AWARE_PROXY,
  /** {@code CURRENT::get}, with a transaction that the application ends on the connection. */
  MANUAL;

  boolean isHandWritten() {
    return this != STARTER && this != TYPED;
  }

  /** Returns false for the functions that cannot work with JTA, which binds no connection. */
  boolean suits(Setup setup) {
    return setup.manager() != Manager.JTA || (this != BOUND_RESOURCE && this != MANUAL);
  }
}
