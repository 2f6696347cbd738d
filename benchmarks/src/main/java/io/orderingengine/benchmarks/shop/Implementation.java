package io.orderingengine.benchmarks.shop;

/** The checkout implementations that the benchmarks compare. */
public enum Implementation {
  /** The engine. */
  OURS,

  /** The engine with events disabled. */
  SILENT,

  /** The engine with relays that deliver its events concurrently. */
  RELAYED,

  /** Hand-written JDBC. */
  JDBC,

  /** Hibernate ORM. */
  JPA,

  /** Hibernate ORM with the defaults of the driver and the pool. */
  PLAIN_JPA,

  /** A single-row UPDATE instead of a checkout. It measures the speed of the database alone. */
  UPDATE,

  /** Plain maps under one lock, as the baseline for the in-memory store. */
  MAPS;

  public boolean isEngine() {
    return this == OURS || this == SILENT || this == RELAYED;
  }
}
