package io.orderingengine.jdbi.contract;

/** How much of the contract's random work runs on a database. */
final class ContractSizes {
  /** The model test adds further sequences until every kind of result has occurred. */
  static final int SEQUENCES = Boolean.getBoolean("tests.full") ? 20 : 3;

  private ContractSizes() {}
}
