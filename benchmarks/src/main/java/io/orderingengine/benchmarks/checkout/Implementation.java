package io.orderingengine.benchmarks.checkout;

/** The ways to write a checkout. */
enum Implementation {
  /** The engine. */
  OURS,

  /** The engine without events. */
  SILENT,

  /** The engine, and relays that deliver its events. */
  RELAYED,

  /** Hand-written JDBC. */
  JDBC,

  /** Hibernate ORM. */
  JPA,

  /** Updates of a single row instead of orders: the database without an engine. */
  UPDATE,

  /** Plain maps under one lock, for the in-memory store. */
  MAPS;

  boolean isEngine() {
    return this == OURS || this == SILENT || this == RELAYED;
  }
}
